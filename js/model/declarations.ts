// The changed parts of a template outside its resources.

import type { PlainPlan, Resource } from "./report.js";

/** Whether the CDK writes a declaration for its own use, so that reports only count it. */
export const isCdkDeclaration = (declaration: Resource): boolean =>
  declaration.rows.some(({ mark }) => mark === "bookkeeping");

export const listedDeclarations = ({ declarations = [] }: Pick<PlainPlan, "declarations">): Resource[] =>
  declarations.filter((each) => !isCdkDeclaration(each));
