/**
 * Computes the plan for drawing a scene: the positions of its nodes, links, and partition boundary. A plan is computed
 * once and reused for many frames.
 */
import type { Manifest } from "../../worker/messages/manifest.ts";
import type { Decor } from "./extension.ts";
import { withoutIdleLinks } from "./idle-links.ts";
import { breakerBox } from "./kit/breaker.ts";
import { ringSeats } from "./kit/ring-facts.ts";
import { layOut, type Layout } from "./layout.ts";
import {
  pathsOf,
  pointOn,
  largeClusterPaths,
  isCut,
  MANY_LINKS,
  pairsOf,
  statesOf,
  changedDirections,
  type LinkPath,
  type LinkPaths,
  type Pair,
  type PairState,
} from "./link-paths.ts";
import { computeBoundary, type Boundary } from "./partition.ts";
import type { Scene, Target } from "./scene.ts";

export interface Plan {
  readonly layout: Layout;
  /** The pairs of linked nodes. For a large cluster, this lists only the pairs whose link the user has changed. */
  readonly pairs: readonly Pair[];
  readonly paths: LinkPaths;
  readonly states: ReadonlyMap<string, PairState>;
  readonly boundary: Boundary | null;
  /** The links that are drawn and hit-tested. */
  readonly shown: readonly LinkPath[];
  readonly decor?: Decor;
}

interface PlanInputs {
  readonly manifest: Manifest;
  readonly width: number;
  readonly height: number;
  readonly presenter: boolean;
  /** The insets and the seats on the hash ring, as text that can be compared. */
  readonly insets: string;
  readonly nameOf: Scene["nameOf"];
  readonly network: Scene["network"];
  readonly partition: string;
  readonly focus: string | null;
  readonly busy: Scene["busy"];
}

/** Computes the geometry of each new scene, reusing every part whose inputs haven't changed. */
export class Planner {
  private inputs: PlanInputs | null = null;
  private plan: Plan | null = null;

  of(scene: Scene, width: number, height: number): Plan {
    const { manifest, presenter, network, nameOf, exact, busy } = scene;
    const seats = scene.hashRing && ringSeats(scene.hashRing, (id) => scene.nodes.has(id));
    const partition = JSON.stringify(network.partition);
    const focus = scene.selected?.type === "node" ? scene.selected.id : null;
    const insets = `${scene.insets?.top ?? 0} ${scene.insets?.bottom ?? 0} ${[...(seats ?? [])].join()}`;
    const before = this.inputs;
    const old = this.plan;
    const sameShape =
      before !== null &&
      old !== null &&
      before.manifest === manifest &&
      before.width === width &&
      before.height === height &&
      before.presenter === presenter &&
      before.nameOf === nameOf &&
      before.insets === insets;
    this.inputs = {
      manifest,
      width,
      height,
      presenter,
      insets,
      nameOf,
      network,
      partition,
      focus,
      busy,
    };
    const sameNetwork = sameShape && before.network === network;
    const sameLinks = sameNetwork && before.busy === busy;
    if (sameLinks && before.focus === focus) return old;

    const layout = sameShape
      ? old.layout
      : layOut(manifest.nodes, width, height, presenter, {
          insets: scene.insets,
          exact,
          nameOf,
          seats,
        });
    const largeCluster = manifest.links === "all";
    const pairs =
      sameShape && (!largeCluster || sameNetwork)
        ? old.pairs
        : pairsOf(manifest, largeCluster ? changedDirections(network) : []);
    const paths = sameShape
      ? old.paths
      : largeCluster
        ? largeClusterPaths(layout)
        : pathsOf(pairs, layout);
    const states = sameNetwork ? old.states : statesOf(pairs, network, nameOf);
    const boundary =
      sameShape && before.partition === partition
        ? old.boundary
        : computeBoundary(
            network.partition,
            layout,
            breakersOf(scene, { layout, paths }).map(({ box }) => box),
            // An exercise marks the links that can be clicked.
            network.partition && paths.listed.length <= MANY_LINKS
              ? paths.listed.map((path) => pointOn(path, path.anchor))
              : [],
          );
    const isFew = largeCluster || pairs.length <= MANY_LINKS;
    const linksToShow = (): readonly LinkPath[] => {
      const all = largeCluster ? pairs.flatMap(({ key }) => paths.get(key) ?? []) : paths.listed;
      const visible = visibleLinks(all, states, focus);
      // Among dots, the links are what shows the network's shape.
      return busy && !layout.dots ? withoutIdleLinks(visible, states, busy, layout) : visible;
    };
    const shown = sameLinks && isFew ? old.shown : linksToShow();
    this.plan = { layout, pairs, paths, states, boundary, shown };
    return this.plan;
  }
}

/**
 * Returns the links to draw. If there are too many, it keeps only cut links, changed links, and the selected node's
 * links. A spare link likewise has to be cut or changed.
 */
function visibleLinks(
  all: readonly LinkPath[],
  states: ReadonlyMap<string, PairState>,
  focus: string | null,
): readonly LinkPath[] {
  const isFew = all.length <= MANY_LINKS;
  return all.filter(({ pair }) => {
    if (isFew ? !pair.spare : pair.a === focus || pair.b === focus) return true;
    const state = states.get(pair.key);
    if (!state) return false;
    // Skip links that the partition cuts. There can be thousands, and the boundary already shows that they're cut.
    const single = (state.cutThere || state.cutBack) && !(state.partitioned && isCut(pair, state));
    return single || state.altered !== null;
  });
}

/** Returns the path of the link that `target` refers to. The order of the target's two nodes doesn't matter. */
export function pathOfTarget(plan: Plan, target: Target | null): LinkPath | undefined {
  if (target?.type !== "link") return undefined;
  return pathBetween(plan, target.from, target.to);
}

/** Returns the circuit breakers that the scene's nodes have on their links. */
export function breakersOf(scene: Scene, plan: Pick<Plan, "layout" | "paths">) {
  return [...(plan.layout.dots ? [] : scene.nodes.values())].flatMap(
    ({ id, view: { breaker } }) => {
      const path = breaker && pathBetween(plan, id, breaker.to);
      return path
        ? [{ path, box: breakerBox(path, id, plan.layout.scale), state: breaker.state }]
        : [];
    },
  );
}

export function pathBetween(plan: Pick<Plan, "paths">, a: string, b: string): LinkPath | undefined {
  return plan.paths.get(`${a}-${b}`) ?? plan.paths.get(`${b}-${a}`);
}
