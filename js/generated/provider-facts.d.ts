// The build writes this module to dist/js/generated/, from data/providers/.

/** The facts about AWS, Azure, Google Cloud, Kubernetes and Helm types, for the `facts` option. */
export declare const facts: { readonly tables: Readonly<Record<string, string>>; readonly schemas: string };
