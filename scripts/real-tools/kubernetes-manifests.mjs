// @ts-check
// The manifests that kubernetes.mjs applies. Those named "min" set only what the server requires.

/**
 * @typedef {{ name: string, namespace?: string, [field: string]: any }} Metadata
 * @typedef {{ apiVersion: string, kind: string, metadata: Metadata, data?: { token?: string }, [field: string]: any }} Manifest
 */

export const NAMESPACE = "shop";

const RBAC = "rbac.authorization.k8s.io";

/**
 * Returns a function that builds manifests of one kind. All but "min" have a namespace, as in Helm charts, even if the kind has none.
 *
 * @type {(apiVersion: string, kind: string) => (name: string, fields?: object, metadata?: object) => Manifest}
 */
const kindOf = (apiVersion, kind) => (name, fields, metadata) => ({
  apiVersion,
  kind,
  metadata: { name, ...(name !== "min" && { namespace: NAMESPACE }), ...metadata },
  ...fields,
});

const own = { labels: { team: "web" }, annotations: { "example.com/owner": "web" } };
const container = { name: "app", image: "registry.example.com/app:1.4" };
const containers = [container];
const claim = { accessModes: ["ReadWriteOnce"], resources: { requests: { storage: "1024Mi" } } };

const richPod = {
  serviceAccountName: "rich",
  enableServiceLinks: true,
  hostNetwork: false,
  terminationGracePeriodSeconds: 60,
  nodeSelector: { disk: "ssd" },
  securityContext: { runAsNonRoot: true },
  tolerations: [{ key: "pool", operator: "Equal", value: "web", effect: "NoSchedule" }],
  initContainers: [{ name: "init", image: "busybox", command: ["true"], securityContext: {} }],
  containers: [
    {
      ...container,
      imagePullPolicy: "Always",
      args: ["--port", "8080"],
      ports: [{ name: "http", containerPort: 8080 }],
      env: [
        { name: "EMPTY", value: "" },
        { name: "POD", valueFrom: { fieldRef: { fieldPath: "metadata.name" } } },
        { name: "CPU", valueFrom: { resourceFieldRef: { resource: "limits.cpu" } } },
      ],
      resources: { limits: { cpu: 1, memory: "1024Mi" }, requests: { cpu: "0.25" } },
      readinessProbe: { httpGet: { port: "http" }, initialDelaySeconds: 0, periodSeconds: 5 },
      livenessProbe: { grpc: { port: 9090 } },
      lifecycle: { preStop: { httpGet: { port: 8080, path: "/stop" } } },
      volumeMounts: [{ name: "config", mountPath: "/etc/app", readOnly: false }],
    },
  ],
  volumes: [
    { name: "config", configMap: { name: "rich" } },
    { name: "key", secret: { secretName: "rich", defaultMode: 256 } },
    { name: "cache", emptyDir: {} },
    { name: "logs", hostPath: { path: "/var/log" } },
    { name: "token", projected: { sources: [{ serviceAccountToken: { path: "token" } }] } },
  ],
};

/** What a Helm chart renders for values that are not set. */
const emptyPod = {
  nodeSelector: {},
  affinity: {},
  tolerations: [],
  imagePullSecrets: [],
  volumes: null,
  priorityClassName: "",
  containers: [{ ...container, args: [], env: null, resources: { limits: {} }, securityContext: {} }],
};

/** @type {(app: string, spec?: object) => object} */
const workload = (app, spec = { containers }) => ({
  selector: { matchLabels: { app } },
  template: { metadata: { labels: { app } }, spec },
});
const batch = { template: { spec: { restartPolicy: "Never", containers } } };

const deployment = kindOf("apps/v1", "Deployment");
const daemonSet = kindOf("apps/v1", "DaemonSet");
const replicaSet = kindOf("apps/v1", "ReplicaSet");
const statefulSet = kindOf("apps/v1", "StatefulSet");
const job = kindOf("batch/v1", "Job");
const cronJob = kindOf("batch/v1", "CronJob");
const pod = kindOf("v1", "Pod");

const workloads = [
  deployment("min", { spec: workload("d1") }),
  deployment(
    "rich",
    { spec: { ...workload("d2", richPod), replicas: 2, strategy: { rollingUpdate: { maxSurge: 1 } } } },
    own,
  ),
  deployment(
    "chart",
    { spec: { ...workload("d3", emptyPod), strategy: { type: "Recreate" } }, status: {} },
    { annotations: null, labels: {}, creationTimestamp: null },
  ),
  daemonSet("min", { spec: workload("a1") }),
  daemonSet("rich", {
    spec: {
      ...workload("a2", {
        hostNetwork: true,
        serviceAccount: "rich",
        containers: [{ ...container, ports: [{ containerPort: 9100 }] }],
      }),
      updateStrategy: { type: "RollingUpdate", rollingUpdate: { maxUnavailable: "10%" } },
    },
  }),
  replicaSet("min", { spec: workload("r1") }),
  replicaSet("rich", { spec: { ...workload("r2"), replicas: 0, minReadySeconds: 5 } }, own),
  statefulSet("min", { spec: workload("s1") }),
  statefulSet("rich", {
    spec: {
      ...workload("s2"),
      replicas: 0,
      serviceName: "headless",
      podManagementPolicy: "Parallel",
      updateStrategy: { type: "OnDelete" },
      persistentVolumeClaimRetentionPolicy: { whenDeleted: "Delete" },
      volumeClaimTemplates: [{ metadata: { name: "data" }, spec: claim }],
    },
  }),
  job("min", { spec: batch }),
  job(
    "rich",
    { spec: { ...batch, completions: 4, parallelism: 2, backoffLimit: 1, podReplacementPolicy: "Failed" } },
    own,
  ),
  job("labeled", { spec: { template: { ...batch.template, metadata: { labels: { app: "j1" } } } } }),
  job("queue", { spec: { ...batch, parallelism: 1, suspend: true } }),
  job("indexed", {
    spec: {
      ...batch,
      completions: 2,
      completionMode: "Indexed",
      backoffLimitPerIndex: 1,
      podFailurePolicy: { rules: [{ action: "Ignore", onPodConditions: [{ type: "DisruptionTarget" }] }] },
    },
  }),
  cronJob("min", { spec: { schedule: "0 3 1 1 *", jobTemplate: { spec: batch } } }),
  cronJob("rich", {
    spec: {
      schedule: "@yearly",
      timeZone: "Etc/UTC",
      concurrencyPolicy: "Forbid",
      successfulJobsHistoryLimit: 3,
      jobTemplate: { spec: { ...batch, backoffLimit: 6, parallelism: 1, completions: 1 } },
    },
  }),
  pod("min", { spec: { containers } }),
  pod("rich", { spec: richPod }, own),
  pod("chart", { spec: emptyPod }),
  pod("host", {
    spec: {
      hostNetwork: true,
      automountServiceAccountToken: false,
      priorityClassName: "rich",
      tolerations: [
        {
          key: "node.kubernetes.io/not-ready",
          operator: "Exists",
          tolerationSeconds: 60,
          effect: "NoExecute",
        },
      ],
      containers: [{ ...container, ports: [{ containerPort: 53, protocol: "UDP" }] }],
    },
  }),
  pod("pinned", { spec: { containers, nodeName: "node-1" } }),
  pod("limited", { spec: { containers } }, { namespace: "rich" }),
];

const service = kindOf("v1", "Service");
const ingress = kindOf("networking.k8s.io/v1", "Ingress");
const ingressClass = kindOf("networking.k8s.io/v1", "IngressClass");
const networkPolicy = kindOf("networking.k8s.io/v1", "NetworkPolicy");
const selector = { app: "web" };
const ports = [{ port: 80 }];
const backend = { service: { name: "min", port: { number: 80 } } };

const networking = [
  service("min", { spec: { ports } }),
  service(
    "rich",
    {
      spec: {
        selector,
        type: "NodePort",
        sessionAffinity: "ClientIP",
        ports: [
          { name: "http", port: 80, targetPort: 8080, nodePort: 30080 },
          { name: "https", port: 443, targetPort: "https" },
          { name: "dns", port: 53, protocol: "UDP" },
        ],
      },
    },
    own,
  ),
  service("balanced", { spec: { selector, ports, type: "LoadBalancer", externalTrafficPolicy: "Local" } }),
  service("headless", { spec: { selector, ports, clusterIP: "None", publishNotReadyAddresses: true } }),
  service("manual", { spec: { clusterIP: "None" } }),
  service("external", { spec: { type: "ExternalName", externalName: "db.example.com" } }),
  service("chart", {
    spec: { selector, clusterIP: "", loadBalancerIP: "", ports: [{ port: 80, nodePort: null }] },
  }),
  ingress("min", { spec: { defaultBackend: backend } }),
  ingress("rich", {
    spec: {
      ingressClassName: "min",
      tls: [{ hosts: ["example.com"], secretName: "tls" }],
      rules: [{ host: "example.com", http: { paths: [{ path: "/", pathType: "Prefix", backend }] } }],
    },
  }),
  ingressClass("min", { spec: { controller: "example.com/proxy" } }),
  ingressClass(
    "rich",
    { spec: { controller: "example.com/proxy", parameters: { kind: "Settings", name: "a" } } },
    { annotations: { "ingressclass.kubernetes.io/is-default-class": "true" } },
  ),
  ingress("classless", { spec: { defaultBackend: backend } }),
  networkPolicy("min", { spec: {} }),
  networkPolicy("rich", {
    spec: {
      podSelector: { matchLabels: selector },
      ingress: [{ from: [{ podSelector: {}, namespaceSelector: {} }], ports }],
      egress: [{ to: [{ ipBlock: { cidr: "10.0.0.0/8" } }] }],
    },
  }),
  networkPolicy("deny", { spec: { podSelector: {}, policyTypes: ["Ingress", "Egress"], ingress: [] } }),
];

const autoscaler = kindOf("autoscaling/v2", "HorizontalPodAutoscaler");
const budget = kindOf("policy/v1", "PodDisruptionBudget");
const limitRange = kindOf("v1", "LimitRange");
const quota = kindOf("v1", "ResourceQuota");
const priorityClass = kindOf("scheduling.k8s.io/v1", "PriorityClass");
const scale = {
  scaleTargetRef: { apiVersion: "apps/v1", kind: "Deployment", name: "absent" },
  maxReplicas: 5,
};

const policies = [
  priorityClass("min", { value: 10 }),
  priorityClass("rich", { value: 20, preemptionPolicy: "Never", globalDefault: false, description: "Batch" }),
  autoscaler("min", { spec: scale }),
  autoscaler("rich", {
    spec: {
      ...scale,
      minReplicas: 2,
      metrics: [
        {
          type: "Resource",
          resource: { name: "cpu", target: { type: "Utilization", averageUtilization: 60 } },
        },
        {
          type: "Resource",
          resource: { name: "memory", target: { type: "AverageValue", averageValue: "1024Mi" } },
        },
      ],
      behavior: { scaleDown: { stabilizationWindowSeconds: 300 } },
    },
  }),
  autoscaler("eager", {
    spec: {
      ...scale,
      behavior: {
        scaleUp: { selectPolicy: "Min", policies: [{ type: "Pods", value: 8, periodSeconds: 15 }] },
      },
    },
  }),
  kindOf("autoscaling/v1", "HorizontalPodAutoscaler")("first", { spec: scale }),
  budget("min", { spec: { minAvailable: 1 } }),
  budget("rich", {
    spec: { maxUnavailable: "25%", selector: {}, unhealthyPodEvictionPolicy: "IfHealthyBudget" },
  }),
  limitRange("min", { spec: { limits: [{ type: "PersistentVolumeClaim", max: { storage: "1Ti" } }] } }),
  limitRange(
    "rich",
    {
      spec: {
        limits: [
          {
            type: "Container",
            max: { cpu: 2, memory: "2048Mi" },
            min: { cpu: "0.1", "ephemeral-storage": "1Mi" },
            default: { cpu: "0.5" },
            maxLimitRequestRatio: { cpu: 10 },
          },
        ],
      },
    },
    { namespace: "rich" },
  ),
  quota("min"),
  quota("rich", { spec: { hard: { pods: 100, "requests.cpu": "0.5" }, scopes: ["Terminating"] } }),
];

const storageClass = kindOf("storage.k8s.io/v1", "StorageClass");
const volume = kindOf("v1", "PersistentVolume");
const volumeClaim = kindOf("v1", "PersistentVolumeClaim");
const disk = { capacity: { storage: "1024Mi" }, accessModes: ["ReadWriteOnce"] };

const volumeSources = {
  nfs: { server: "files", path: "/" },
  iscsi: { targetPortal: "10.0.0.1:3260", iqn: "iqn.2001-04.com.example:disk", lun: 1 },
  azureDisk: { diskName: "data", diskURI: "https://example.blob.core.windows.net/vhds/data.vhd" },
  azureFile: { secretName: "rich", shareName: "data" },
  awsElasticBlockStore: { volumeID: "vol-1" },
  gcePersistentDisk: { pdName: "data" },
  fc: { wwids: ["3600508b400105e210000900000490000"] },
};

const storage = [
  ...Object.entries(volumeSources).map(([name, source]) =>
    volume(name.toLowerCase(), { spec: { ...disk, storageClassName: "unclaimed", [name]: source } }),
  ),
  deployment("stopped", {
    spec: {
      ...workload("d9", {
        automountServiceAccountToken: false,
        containers: [{ ...container, securityContext: { allowPrivilegeEscalation: false, runAsUser: 0 } }],
        volumes: Object.entries(volumeSources).map(([name, source]) => ({
          name: name.toLowerCase(),
          [name]: source,
        })),
      }),
      replicas: 0,
    },
  }),
  volumeClaim("clone", {
    spec: { ...claim, storageClassName: "none", dataSource: { kind: "PersistentVolumeClaim", name: "rich" } },
  }),
  volume("min", { spec: { ...disk, hostPath: { path: "/data" } } }),
  volume("rich", {
    spec: {
      ...disk,
      storageClassName: "manual",
      persistentVolumeReclaimPolicy: "Retain",
      mountOptions: ["noatime"],
      claimRef: { namespace: NAMESPACE, name: "rich" },
      csi: { driver: "disk.example.com", volumeHandle: "vol-1", readOnly: false },
    },
  }),
  volumeClaim("min", { spec: claim }),
  volumeClaim(
    "rich",
    { spec: { ...claim, storageClassName: "manual", volumeName: "rich" } },
    { finalizers: ["example.com/backup"] },
  ),
  storageClass("min", { provisioner: "disk.example.com" }),
  storageClass(
    "rich",
    {
      provisioner: "disk.example.com",
      parameters: { type: "ssd" },
      reclaimPolicy: "Retain",
      allowVolumeExpansion: true,
      mountOptions: ["discard"],
    },
    { annotations: { "storageclass.kubernetes.io/is-default-class": "true" } },
  ),
  volumeClaim("pending", { spec: { ...claim, storageClassName: "min" } }),
  volumeClaim("classless", { spec: claim }),
];

const namespace = kindOf("v1", "Namespace");
const account = kindOf("v1", "ServiceAccount");
const configMap = kindOf("v1", "ConfigMap");
const secret = kindOf("v1", "Secret");

const configuration = [
  namespace("min"),
  namespace("rich", {}, own),
  account("min"),
  account("rich", { automountServiceAccountToken: true, secrets: [{ name: "rich" }] }, own),
  configMap("min"),
  configMap(
    "rich",
    { data: { mode: "fast", empty: "" }, binaryData: { icon: "AAE=" }, immutable: false },
    own,
  ),
  configMap("frozen", { data: { mode: "fast" }, immutable: true }),
  configMap("chart", { data: {} }),
  secret("min"),
  secret("rich", { type: "kubernetes.io/basic-auth", data: { username: "YQ==", password: "Yg==" } }, own),
  secret("string-data", { stringData: { password: "example" } }),
  secret(
    "token",
    { type: "kubernetes.io/service-account-token" },
    { annotations: { "kubernetes.io/service-account.name": "rich" } },
  ),
];

const rules = [{ apiGroups: [""], resources: ["pods"], verbs: ["get", "list"] }];
const subjects = [
  { kind: "User", name: "ada" },
  { kind: "Group", name: "web", apiGroup: RBAC },
  { kind: "ServiceAccount", name: "rich", namespace: NAMESPACE, apiGroup: "" },
];

const access = [
  ...["Role", "ClusterRole"].flatMap((kind) => {
    const [role, binding] = [kindOf(`${RBAC}/v1`, kind), kindOf(`${RBAC}/v1`, `${kind}Binding`)];
    return [
      role("min"),
      role("rich", { rules }, own),
      binding("min", { roleRef: { kind, name: "min" } }),
      binding("rich", { roleRef: { apiGroup: RBAC, kind, name: "rich" }, subjects }),
    ];
  }),
  kindOf(`${RBAC}/v1`, "ClusterRole")("aggregated", {
    aggregationRule: { clusterRoleSelectors: [{ matchLabels: own.labels }] },
  }),
];

const definition = kindOf("apiextensions.k8s.io/v1", "CustomResourceDefinition");
const schema = { openAPIV3Schema: { type: "object", "x-kubernetes-preserve-unknown-fields": true } };
const version = { name: "v1", served: true, storage: true, schema };
const group = "example.com";
const webhook = {
  name: "check.example.com",
  admissionReviewVersions: ["v1"],
  sideEffects: "None",
  clientConfig: { service: { namespace: NAMESPACE, name: "min" } },
};

const extensions = [
  definition(
    "widgets.example.com",
    {
      spec: { group, scope: "Namespaced", names: { kind: "Widget", plural: "widgets" }, versions: [version] },
    },
    { namespace: undefined },
  ),
  definition("gadgets.example.com", {
    spec: {
      group,
      scope: "Cluster",
      preserveUnknownFields: false,
      names: {
        kind: "Gadget",
        plural: "gadgets",
        singular: "gizmo",
        listKind: "Gadgets",
        shortNames: ["gd"],
      },
      versions: [{ ...version, deprecated: false, subresources: { status: {} } }],
    },
  }),
  ...["Mutating", "Validating"].flatMap((prefix) => {
    const webhooks = kindOf("admissionregistration.k8s.io/v1", `${prefix}WebhookConfiguration`);
    const rule = {
      apiGroups: ["unused.example.com"],
      apiVersions: ["v1"],
      operations: ["CREATE"],
      resources: ["*"],
    };
    const rich = {
      ...webhook,
      failurePolicy: "Ignore",
      objectSelector: { matchLabels: selector },
      rules: [rule],
    };
    return [webhooks("min", { webhooks: [webhook] }), webhooks("rich", { webhooks: [rich] })];
  }),
];

const widget = kindOf("example.com/v1", "Widget");

/** In the order in which they can be created. */
export const manifests = [
  ...configuration,
  ...extensions,
  ...access,
  ...policies,
  ...storage,
  ...networking,
  ...workloads,
  widget("min"),
  widget("rich", { spec: { size: 1, parts: [] } }, { ...own, finalizers: ["example.com/backup"] }),
];

/** These are applied as `kubectl apply` does by default, with an annotation that lacks the fields which the cluster chose. */
export const withLastApplied = [
  "Ingress/classless",
  "PersistentVolumeClaim/classless",
  "Pod/pinned",
  "Deployment/rich",
];

const helm = {
  labels: { "app.kubernetes.io/managed-by": "Helm" },
  annotations: { "meta.helm.sh/release-name": "shop", "meta.helm.sh/release-namespace": NAMESPACE },
};

/** Merge patches that imitate tools which the script does not run. */
export const toolPatches = {
  "Deployment/chart": { metadata: helm },
  "Deployment/rich": {
    metadata: helm,
    spec: {
      template: {
        metadata: { annotations: { "kubectl.kubernetes.io/restartedAt": "2026-01-05T10:00:00Z" } },
      },
    },
  },
  // No list names these keys. They are open, because a server-side apply may have set them.
  "Pod/pinned": {
    metadata: {
      labels: { "mesh.example.com/injected": "true" },
      annotations: { "example.com/owner": "mesh" },
    },
  },
  "Service/rich": {
    metadata: { annotations: { "argocd.argoproj.io/tracking-id": "shop:/Service:shop/rich" } },
  },
  "Widget/min": { metadata: helm },
  "Widget/rich": {
    metadata: {
      labels: {
        "kustomize.toolkit.fluxcd.io/name": "shop",
        "kustomize.toolkit.fluxcd.io/namespace": "flux-system",
      },
    },
  },
};

/** @type {Record<string, Record<string, unknown>>} By object, the values to set at dotted paths, one at a time. */
export const edits = {
  "ConfigMap/rich": { "data.mode": "slow", immutable: true, "metadata.labels.team": "api" },
  "Pod/pinned": { "metadata.name": "pinned" },
  "ConfigMap/frozen": { "data.mode": "slow", immutable: false, "metadata.labels": { a: "b" } },
  "Secret/rich": { "data.password": "Yw==", type: "Opaque" },
  "ServiceAccount/rich": { automountServiceAccountToken: false },
  "Namespace/rich": { "metadata.labels.team": "api" },
  "CustomResourceDefinition/gadgets.example.com": {
    "spec.scope": "Namespaced",
    "spec.names.kind": "Gizmo",
    "spec.names.shortNames": ["g"],
  },
  "MutatingWebhookConfiguration/rich": { "webhooks.0.timeoutSeconds": 5 },
  "ValidatingWebhookConfiguration/rich": { "webhooks.0.failurePolicy": "Fail" },
  "Role/rich": { "rules.0.verbs": ["get"] },
  "ClusterRole/rich": { "rules.0.resources": ["secrets"] },
  "RoleBinding/rich": { "roleRef.name": "min", "subjects.0.name": "bob", "subjects.0.kind": "Group" },
  "ClusterRoleBinding/rich": { "roleRef.name": "min" },
  "PriorityClass/rich": { value: 30, preemptionPolicy: "PreemptLowerPriority", description: "Other" },
  "HorizontalPodAutoscaler/min": {
    "spec.maxReplicas": 6,
    "spec.minReplicas": 1,
    "spec.behavior": { scaleUp: {} },
  },
  "PodDisruptionBudget/min": { "spec.selector": {}, "spec.minAvailable": 2 },
  "LimitRange/rich": { "spec.limits.0.max.memory": "4Gi", "spec.limits.0.default.cpu": "500m" },
  "ResourceQuota/rich": { "spec.scopes": ["NotTerminating"], "spec.hard.pods": 50 },
  "PersistentVolume/rich": {
    "spec.capacity.storage": "2Gi",
    "spec.csi.volumeHandle": "vol-2",
    "spec.volumeMode": "Block",
    "spec.persistentVolumeReclaimPolicy": "Delete",
  },
  "PersistentVolumeClaim/min": {
    "spec.storageClassName": "min",
    "spec.accessModes": ["ReadWriteMany"],
    "spec.volumeName": "other",
  },
  "PersistentVolumeClaim/pending": {
    "spec.volumeName": "other",
    "spec.storageClassName": "rich",
    "spec.volumeMode": "Block",
    "spec.resources.requests.storage": "2Gi",
  },
  "StorageClass/rich": {
    "parameters.type": "hdd",
    provisioner: "other.example.com",
    reclaimPolicy: "Delete",
    volumeBindingMode: "WaitForFirstConsumer",
    allowVolumeExpansion: false,
    mountOptions: ["ro"],
  },
  "Service/min": {
    "spec.clusterIP": "",
    "spec.type": "NodePort",
    "spec.ports.0.targetPort": 8080,
    "spec.ports.0.port": 81,
  },
  "Service/rich": {
    "spec.clusterIP": "10.96.0.77",
    "spec.ports.0.targetPort": "8080",
    "spec.ports.0.nodePort": 30081,
    "spec.selector.app": "api",
  },
  "Service/headless": { "spec.clusterIP": "10.96.0.78" },
  "Service/balanced": { "spec.loadBalancerClass": "example.com/lb", "spec.externalTrafficPolicy": "Cluster" },
  "Ingress/rich": { "spec.ingressClassName": "rich" },
  "IngressClass/min": { "spec.controller": "example.com/other" },
  "NetworkPolicy/rich": { "spec.policyTypes": ["Ingress"], "spec.egress": [], "spec.podSelector": {} },
  "NetworkPolicy/deny": { "spec.ingress": [{}] },
  "Deployment/min": {
    "spec.replicas": 3,
    "spec.template.spec.containers.0.image": "app:2",
    "spec.template.spec.affinity": {},
    "spec.template.spec.enableServiceLinks": true,
    "spec.template.spec.containers.0.env": [],
  },
  "Deployment/rich": {
    "spec.strategy.rollingUpdate.maxSurge": "1",
    "spec.template.spec.containers.0.readinessProbe.httpGet.port": "8080",
    "spec.selector.matchExpressions": [{ key: "app", operator: "Exists" }],
    "spec.template.spec.serviceAccountName": "min",
  },
  "DaemonSet/min": {
    "spec.selector.matchExpressions": [{ key: "app", operator: "Exists" }],
    "spec.minReadySeconds": 5,
  },
  "ReplicaSet/min": {
    "spec.selector.matchExpressions": [{ key: "app", operator: "Exists" }],
    "spec.replicas": 2,
  },
  "StatefulSet/rich": {
    "spec.serviceName": "other",
    "spec.podManagementPolicy": "OrderedReady",
    "spec.replicas": 2,
    "spec.revisionHistoryLimit": 5,
    "spec.volumeClaimTemplates.0.spec.resources.requests.storage": "2Gi",
    "spec.template.spec.containers.0.image": "app:2",
  },
  "Job/rich": {
    "spec.parallelism": 3,
    "spec.completions": 5,
    "spec.backoffLimit": 2,
    "spec.suspend": true,
    "spec.template.spec.containers.0.image": "app:2",
    "spec.template.spec.nodeSelector": { disk: "ssd" },
  },
  "Job/queue": { "spec.template.spec.nodeSelector": { disk: "ssd" } },
  "Job/indexed": { "spec.backoffLimitPerIndex": 2, "spec.podFailurePolicy.rules.0.action": "Count" },
  "CronJob/rich": {
    "spec.schedule": "@monthly",
    "spec.jobTemplate.spec.template.spec.containers.0.image": "app:2",
  },
  "Pod/rich": {
    "spec.containers.0.image": "app:2",
    "spec.containers.0.args": ["-v"],
    "spec.containers.0.resources.limits.memory": "2Gi",
    "spec.activeDeadlineSeconds": 60,
    "spec.serviceAccountName": "min",
    "metadata.labels.team": "api",
  },
  "Pod/min": { "spec.tolerations": [{ key: "pool", operator: "Exists" }], "spec.nodeName": "node-2" },
  "Widget/rich": { "spec.size": 2, "spec.extras": [] },
};
