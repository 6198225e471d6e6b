// The manual's subject index: what a section is about, in the words that a reader may use.

/** By page and anchor. */
export const SUBJECTS: Record<string, Record<string, string>> = {
  "index.html": { "quick-start": "getting started, tutorial, introduction" },
  "installation.html": {
    "install-whyreplace": "setup, download, requirements, Node version, Rust, npm",
    "adding-it-to-a-project": "install dependency, npm package, without Rust",
    "opening-the-page": "run locally, start server, plan inspector, viewer",
    "build-times": "slow compile, takes long",
    platforms: "Windows, macOS, Linux, operating system, supported browsers",
  },
  "terraform.html": {
    "review-a-terraform-plan": "OpenTofu, understand output",
    "reading-a-ci-log-or-plan-text": "paste, pipe, stdin, console output",
    "what-json-adds": "plan text versus JSON",
    "binary-plans": "tfplan, saved plan file",
  },
  "pulumi.html": { "reading-the-report": "symbols, may replace" },
  "cloudformation.html": {
    "reviewing-a-cdk-pull-request": "compare cdk.out directories, branches",
    "renamed-and-moved-constructs": "logical ID",
  },
  "kubernetes.html": {
    "check-a-helm-upgrade": "Kubernetes manifests, chart, Kustomize, several YAML documents",
    "after-a-rejection": "field is immutable, upgrade failed",
    "read-a-line-diff": "kubectl, git, Helm, Argo CD, out of sync, patch",
  },
  "old-and-new.html": {
    "compare-two-documents": "JSON files, before and after",
    "mark-a-key-as-immutable": "forces replacement",
    "start-from-an-api-response": "server defaults, extra, computed, read-only keys",
  },
  "verdicts.html": {
    actions: "likely, update in place or replace",
    "ignore-a-key": "ignore noisy keys, tags, timestamps",
  },
  "reports.html": {
    "read-and-share-a-report": "verbose, show all, full output, truncated, hidden details",
    risks: "security warnings, IAM policy, permissions, public access",
    causes: "root cause, reason, variable",
    "share-an-html-report": "save, export, offline file",
    "share-a-link": "URL, permalink, send, export",
  },
  "replacements.html": {
    "avoid-a-replacement": "resource forces replacement, ForceNew, RequiresReplace",
    "check-a-fix-by-comparing-two-plans": "difference between plans",
    cascades: "dependencies, dependent resources, downstream, chain",
    "known-after-apply": "unknown value, data source",
    "spurious-changes": "false positive, unnecessary replacement, nothing changed",
    "type-mismatches": "string versus number, integer, boolean, quotes",
    "perpetual-diffs": "always, every run, keeps changing, nothing changed, drift",
    create_before_destroy: "downtime, lifecycle",
    prevent_destroy: "protect, lifecycle",
  },
  "renames.html": { "declaring-a-rename": "moved block, state mv, Pulumi aliases, module" },
  "pipeline.html": {
    "fail-on-a-dangerous-change": "--fail-on, fail the build, block, CI pipeline, gate",
    "approve-a-change": "allow file, exception, intended replacement, bypass gate",
    "comment-on-a-pull-request": "PR, Markdown, CI",
    "github-actions": "workflow, PR comment",
  },
  "ci-systems.html": {
    "gitlab-ci": "merge request, MR",
    "network-failures": "proxy, retry",
    "other-runners": "Azure DevOps Pipelines, Jenkins, Bitbucket, CircleCI",
    monorepos: "Terragrunt, several stacks, plans, workspaces, environments",
  },
  "gates.html": {
    "choosing-a-gate": "--fail-on conditions, delete, replace, data loss, stateful",
    "exempting-routine-changes": "--only, --except, resource type, gate",
  },
  "javascript.html": {
    "use-it-from-javascript": "library, SDK, programmatically",
    "decide-an-action": "diff(), whyreplace/diff, diff engine, planner",
  },
  "plans.html": {
    "show-your-tools-plan": "custom deployment tool, review()",
    "preview-a-plan-in-your-application": "toAlerts(), portal, React",
  },
  "providers.html": {
    "write-a-pulumi-provider": "dynamic provider",
    "2-generate-the-module": "diff function, Python, TypeScript, code generation",
  },
  "element.html": { "embed-a-playground": "web component, widget, documentation site, blog" },
  "element-reference.html": {
    styling: "theme, dark mode, CSS",
    "content-security-policy": "CSP",
    "hosting-the-page": "self-host, deploy, static site, offline",
  },
  "command-line.html": {
    "cli-reference": "command line, usage, options, stdin",
    output: "format, turn off color, verbose",
    "exit-codes": "status, gate inconclusive, undecided",
    "json-output": "machine-readable, script, jq, schema",
  },
  "api.html": {
    "api-reference": "TypeScript types, functions",
    analysis: "compare(), review(), unknown()",
    "plan-entries": "custom resource type, stateful, dependsOn",
    initialization: "load WebAssembly, browser, Deno, Bun, Cloudflare Workers",
    "vite-and-other-bundlers": "webpack, esbuild, CommonJS, ESM",
    "compatibility-policy": "stable, breaking changes, semver",
  },
  "input-formats.html": {
    plans: "supported tools, formats",
    "terraform-logs": "HCP Terraform Cloud",
    fragments: "partial, incomplete plan, snippet",
    "document-syntax": "JSON comments, invalid, parse error",
    "terraform-states": "compare state files, tfstate",
    limits: "file size, too large, memory",
  },
  "resource-types.html": {
    "provider-facts": "supported clouds, AWS, Azure, Google, schemas",
    "three-way-comparison": "Databricks bundles, drift",
    limits: "provider version",
  },
  "data-loss.html": {
    "data-loss": "lose data, stateful, database, disk, bucket, backup",
    coverage: "supported providers, resource types",
  },
  "rules.html": {
    "rule-reference": "rules.json file format, syntax, configuration",
    paths: "wildcard, glob, nested key",
  },
  "diagnostics.html": { diagnostics: "error messages, warnings, troubleshooting" },
  "benchmarks.html": {
    accuracy: "wrong results, trust",
    speed: "benchmark, large plans",
    size: "how big, Wasm, bundle",
  },
  "security.html": {
    guarantees: "privacy, upload, telemetry, send plan or data, network, offline, safe, secrets",
    "undeclared-secrets": "leak",
  },
  "changelog.html": { changelog: "new version, release notes, history" },
  "upgrading.html": { upgrading: "what is new since an earlier version, migration steps" },
};
