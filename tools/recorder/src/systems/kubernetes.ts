/**
 * An experiment on a Kubernetes API server and controller manager. No containers run: the recorder reports each pod's
 * readiness, as a kubelet would.
 */
import { once } from "node:events";
import { readFileSync } from "node:fs";
import type { IncomingMessage } from "node:http";
import { request as httpsRequest } from "node:https";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { MS, now, SECOND, seconds, until } from "../clock.ts";
import { expected } from "../events.ts";
import { run, type Host } from "../host.ts";
import type { Lab } from "../lab.ts";
import type { Script } from "../script.ts";

const PORT = 6443;
const TOKEN = "recorder";
const REPLICAS = 4;
/** How long a pod takes to start, and how long a pod of the new version then stays ready, in µs. */
const STARTUP = 2 * SECOND;
const LIFETIME = 4 * SECOND;
const PODS = "/api/v1/namespaces/default/pods";
const DEPLOYMENTS = "/apis/apps/v1/namespaces/default/deployments";

type Version = "old" | "new";
const podsOf = (version: Version) =>
  Array.from({ length: REPLICAS }, (_, i) => `${version}${i + 1}`);
const ALL_PODS = [...podsOf("old"), ...podsOf("new")];

export const kubernetes: Script = {
  name: "kubernetes-rollout-nothing-ready",
  lesson: "orchestration",
  packages: ["openssl"],
  conda: { packages: ["kubernetes-server", "etcd"], version: ["kube-apiserver", "--version"] },
  header: {
    title: "A rollout succeeds, but no pods stay ready",
    product: "Kubernetes",
    settings: { replicas: REPLICAS, maxSurge: "25%", maxUnavailable: "25%", minReadySeconds: 0 },
    what: "Two seconds in, a Deployment with four pods is updated to a new version. Each new pod takes 2 s to start, stays ready for 4 s, and then fails for good.",
    guess:
      "Each new pod passes its readiness check once, so all of the old pods are deleted. The rollout is reported as complete, and it isn’t rolled back when the new pods fail.",
    nodes: ["api", "controller", ...ALL_PODS],
    machines: ["controller", ...ALL_PODS],
    roles: { ready: "follower", starting: "candidate", "not ready": "candidate" },
  },
  observed:
    "The API server and the controller manager are real, and their traffic is encrypted. No containers actually run. Instead, the recorder lists the pods every 100 ms and reports their readiness, as a kubelet would.",
  protocol: { ports: [PORT] },
  thinning: { types: /bytes/, called: "the encrypted messages", period: SECOND / 2 },
  async run(lab) {
    await startControlPlane(lab);
    for (const pod of ALL_PODS) lab.mode(pod, { mode: "not created" });
    await request(lab, "POST", DEPLOYMENTS, {
      metadata: { name: "shop" },
      spec: {
        replicas: REPLICAS,
        selector: { matchLabels: { app: "shop" } },
        template: templateOf("old"),
      },
    });
    reportReadiness(lab);
    lab.poll("controller", async () => {
      const { status } = await request<Deployment>(lab, "GET", `${DEPLOYMENTS}/shop`);
      const isComplete = status.conditions.some(
        ({ reason }) => reason === "NewReplicaSetAvailable",
      );
      const detail = `${status.readyReplicas ?? 0} of ${REPLICAS} ready`;
      return { mode: isComplete ? "complete" : "rolling out", detail };
    });
    await until("the old version is ready", () => lab.roleOf("controller")?.mode === "complete");
    lab.begin();
    await lab.at(2);
    lab.note("api", "The Deployment is updated to the new version.");
    await request(lab, "PATCH", `${DEPLOYMENTS}/shop`, { spec: { template: templateOf("new") } });
    await lab.at(16);
  },
  summarize(timeline) {
    const states = timeline.modes("controller");
    const start = expected(
      "a rollout",
      states.find(({ mode }) => mode === "rolling out"),
    ).time;
    const after = (what: string, found: (typeof states)[number] | undefined) =>
      seconds(expected(what, found).time - start);
    const complete = after(
      "its end",
      states.find(({ mode, time }) => mode === "complete" && time > start),
    );
    const outage = after(
      "an outage",
      states.find(({ detail }) => detail?.startsWith("0 ")),
    );
    const left = podsOf("old").filter(
      (pod) => timeline.modes(pod).at(-1)!.mode !== "deleted",
    ).length;
    const last = states.at(-1)!;
    return {
      seen: `Kubernetes reported that the rollout was complete after ${complete}, with ${left || "no"} old pods left. But ${outage} after the rollout began, no pods were ready. When the recording ended, the Deployment’s status was still “${last.mode},” with ${last.detail}.`,
      figures: { "complete after": complete, "nothing ready after": outage, "old pods left": left },
    };
  },
};

interface Deployment {
  readonly status: {
    readonly readyReplicas?: number;
    readonly conditions: readonly { reason: string }[];
  };
}

interface Pod {
  readonly metadata: { readonly name: string; readonly labels: { readonly version: Version } };
}

const templateOf = (version: Version) => ({
  metadata: { labels: { app: "shop", version } },
  spec: { containers: [{ name: "shop", image: `shop:${version}` }] },
});

/** The API server's own certificate names its address, but not its host name. */
const urlOf = ({ address }: Host) => `https://${address}:${PORT}`;
const certificateOf = ({ folder }: Host) => join(folder, "apiserver.crt");

/** Calls the API server and returns its response. @throws unless the call succeeds. */
async function request<T>(lab: Lab, method: string, path: string, body?: object): Promise<T> {
  const api = lab.host("api");
  const type = method === "PATCH" ? "application/merge-patch+json" : "application/json";
  const call = httpsRequest(urlOf(api) + path, {
    method,
    ca: readFileSync(certificateOf(api)),
    headers: { authorization: `Bearer ${TOKEN}`, "content-type": type },
  }).end(body && JSON.stringify(body));
  const [response] = (await once(call, "response")) as [IncomingMessage];
  const answer = await text(response);
  if (response.statusCode! >= 300) throw new Error(answer);
  return JSON.parse(answer) as T;
}

async function startControlPlane(lab: Lab): Promise<void> {
  const [api, controller] = [lab.host("api"), lab.host("controller")];
  const key = api.write("accounts.key", [run("openssl", "genrsa", "2048")]);
  api.start(["etcd"]);
  api.start([
    "kube-apiserver",
    "--etcd-servers=http://127.0.0.1:2379",
    `--advertise-address=${api.address}`,
    `--cert-dir=${api.folder}`,
    `--token-auth-file=${api.write("tokens.csv", [`${TOKEN},admin,admin,system:masters`])}`,
    `--service-account-key-file=${key}`,
    `--service-account-signing-key-file=${key}`,
    "--service-account-issuer=https://api",
    "--service-cluster-ip-range=10.78.0.0/24",
    "--disable-admission-plugins=ServiceAccount",
  ]);
  await until("the API server is up", () => request(lab, "GET", "/api/v1/namespaces/default"));
  const config = {
    clusters: [
      { name: "lab", cluster: { server: urlOf(api), "certificate-authority": certificateOf(api) } },
    ],
    users: [{ name: "lab", user: { token: TOKEN } }],
    contexts: [{ name: "lab", context: { cluster: "lab", user: "lab" } }],
    "current-context": "lab",
  };
  controller.start([
    "kube-controller-manager",
    `--kubeconfig=${controller.write("config.json", [JSON.stringify(config)])}`,
    "--controllers=deployment-controller,replicaset-controller",
    "--leader-elect=false",
    "--secure-port=0",
  ]);
  lab.mode("api", { mode: "API server" });
}

/** Gives each pod a short name in the order of its creation, and keeps its readiness and its role up to date. */
function reportReadiness(lab: Lab): void {
  const unused = { old: podsOf("old"), new: podsOf("new") };
  const known = new Map<string, { readonly node: string; readonly created: number }>();
  lab.every(100 * MS, async () => {
    const { items } = await request<{ items: Pod[] }>(lab, "GET", PODS);
    for (const [name, { node }] of known)
      if (!items.some(({ metadata }) => metadata.name === name))
        lab.mode(node, { mode: "deleted" });
    for (const { metadata } of items) {
      const { name, labels } = metadata;
      if (!known.has(name))
        known.set(name, {
          node: expected("a name for a pod", unused[labels.version].shift()),
          created: now(),
        });
      const { node, created } = known.get(name)!;
      const age = now() - created;
      const hasFailed = labels.version === "new" && age >= STARTUP + LIFETIME;
      const mode = age < STARTUP ? "starting" : hasFailed ? "not ready" : "ready";
      if (mode === lab.roleOf(node)?.mode) continue;
      lab.mode(node, { mode });
      const lastTransitionTime = new Date().toISOString();
      const conditions = [
        { type: "Ready", status: mode === "ready" ? "True" : "False", lastTransitionTime },
      ];
      await request(lab, "PATCH", `${PODS}/${name}/status`, {
        status: { phase: "Running", conditions },
      });
    }
  });
}
