import { createStore, type StoreApi } from "zustand/vanilla";
import type { Standing } from "../wire/frame.ts";
import type { Follow } from "../wire/sentences.ts";
import type { Companion } from "./companion.ts";
import { Comparison, type Compared } from "./comparison.ts";
import { createControls, type Controls } from "./controls.ts";
import { createInterventions, type Interventions } from "./interventions.ts";
import { createLanes, type Lanes } from "./lanes.ts";
import { createOpening, type Opening } from "./opening.ts";
import { firstPage, type Page } from "./page.ts";
import type { Playback } from "./playback.ts";
import { createPlayer, type Display } from "./player.ts";
import type { WorkerLike } from "./port.ts";
import { createQueries, type Queries } from "./queries.ts";
import type { Refusal } from "./refusal.ts";
import type { Run } from "./run.ts";
import { Simulation } from "./simulation.ts";
import { Taps } from "./taps.ts";
import { createTransport, type Transport } from "./transport.ts";

/** What the page brings along from the browser. */
export interface Surroundings {
  readonly makeWorker: () => WorkerLike;
  /** Makes a worker that judges histories. */
  readonly makeJudge: () => WorkerLike;
  /** Makes a worker that looks for bad runs. */
  readonly makeSearcher: () => WorkerLike;
  /** How many things the machine can do at once. */
  readonly cores: number;
  readonly display: Display;
  /** Wall ms. */
  readonly now: () => number;
  /**
   * Writes the address of what is open into the browser's address bar, from its `#` on. `before` replaces the address
   * there was, to which the way back leads.
   */
  readonly showAddress: (hash: string, before?: string) => void;
  readonly dark: boolean;
  readonly reducedMotion: boolean;
}

/** What can be taken away of the picture on the stage. */
export interface Picture {
  readonly canvas: HTMLCanvasElement;
  /** A standalone SVG document. */
  svg(): Promise<string>;
}

/** The laboratory: the state of the page, and everything that can be done with it, by topic. */
export interface Lab extends Controls, Transport, Lanes, Queries, Interventions, Opening {
  /** What panels show; it changes a few times a second. */
  readonly page: StoreApi<Page>;
  /** The run after every frame, for what draws. */
  readonly live: StoreApi<Run>;
  readonly playback: Playback;
  readonly taps: Taps;
  readonly playing: boolean;
  /** The run that stands beside this one, while two are compared. */
  readonly companion: Companion | null;
  /** Puts a second run beside this one, or with null takes it away. */
  compare(compared: Compared | null): void;
  /** Has the worker judge the run as an attempt; null: not any more. Returns why not. */
  follow(what: Follow | null): Promise<Refusal | null>;
  /** Calls back whenever the standing of the attempt has changed. */
  onFollowed(callback: (standing: Standing) => void): void;
  /** The stage's picture, while there is one. */
  readonly picture: Picture | null;
  /** Makes a stage's picture available. Returns what ends that. */
  offerPicture(picture: Picture): () => void;
  makeJudge(): WorkerLike;
  /** A second laboratory, with a run of its own that no address names. */
  another(): Lab;
  /** What it takes to look for bad runs: so many workers, and what makes one. */
  readonly searchers: { readonly cores: number; make(): WorkerLike };
}

export function createLab(around: Surroundings): Lab {
  const page = createStore<Page>(() => firstPage(around.dark, around.reducedMotion));
  const taps = new Taps((callback) => around.display.request(callback));
  const simulation = new Simulation(page, around.makeWorker, around.now, taps);
  const { live, playback } = simulation;
  const controls = createControls(page);
  const transport = createTransport(simulation, page, controls);
  const lanes = createLanes(simulation, controls, transport);
  const queries = createQueries(simulation, page);
  const opening = createOpening({
    simulation,
    page,
    transport,
    showAddress: around.showAddress,
    judgeAttempt: async (rule) => (await import("./challenges.ts")).challengesOf(lab).judge(rule),
  });
  const interventions = createInterventions(simulation, page, controls, queries, opening);
  let comparison: Comparison | null = null;
  let picture: Picture | null = null;

  const hasEnded = (): boolean =>
    live.getState().time >= (page.getState().manifest?.recording?.duration ?? Infinity);
  const player = createPlayer({
    display: around.display,
    time: () => live.getState().time,
    speed: () => page.getState().speed,
    reducedMotion: () => page.getState().reducedMotion,
    end: () => transport.end,
    waits: () => taps.answering,
    async advance(to) {
      await simulation.request({ do: "advance", to });
      transport.arrive();
      if (hasEnded()) transport.pause();
    },
  });
  playback.store.subscribe(({ phase }) => {
    if (phase !== "playing") return player.stop();
    if (!hasEnded()) return player.start();
    // A recording that has ended plays again from its start.
    void transport.seek(0).then(() => simulation.playing && player.start());
  });
  page.subscribe(({ compared }, before) => {
    if (compared === before.compared) return;
    comparison?.close();
    const { makeWorker, now } = around;
    comparison =
      compared &&
      new Comparison(
        {
          page,
          live,
          makeWorker,
          now,
          laneScript: (id) => queries.laneScript(id),
          toast: (text, tone) => controls.toast(text, tone),
        },
        compared.beside,
      );
  });

  const lab: Lab = {
    page,
    live,
    playback,
    taps,
    ...controls,
    ...transport,
    get end() {
      return transport.end;
    },
    ...lanes,
    ...queries,
    ...interventions,
    undo() {
      const { trouble, replacedRuns } = page.getState();
      // Chaos mode goes first, or it would inject an undone fault again.
      if (trouble > 0)
        return interventions.setTrouble(0).then(() => controls.toast("Chaos mode is off."));
      const isAtStart = live.getState().undo.undo === null;
      return isAtStart && replacedRuns.length > 0
        ? interventions.restoreReplacedRun()
        : lanes.undo();
    },
    open: (what) => opening.open(what),
    replaceAddress: (hash) => opening.replaceAddress(hash),
    get address() {
      return opening.address;
    },
    get playing() {
      return simulation.playing;
    },
    get companion() {
      return comparison?.companion ?? null;
    },
    compare(compared) {
      // Two canvases need the room that the tool column and the drawer take.
      const collapsed = { drawerOpen: false, moreTools: false, panel: null };
      page.setState({ compared, ...(compared && collapsed) });
    },
    follow: (what) => simulation.attempt({ do: "follow", what }),
    onFollowed(callback) {
      simulation.followers.add(callback);
    },
    get picture() {
      return picture;
    },
    offerPicture(offered) {
      picture = offered;
      return () => {
        if (picture === offered) picture = null;
      };
    },
    makeJudge: around.makeJudge,
    another: () => createLab({ ...around, showAddress: () => undefined }),
    searchers: { cores: around.cores, make: around.makeSearcher },
  };
  return lab;
}
