import { isPreviewFrame } from "../../store/lesson-loader.ts";
import { addToLecture } from "../lecture-builder/add-to-lecture.ts";
import { addMoment } from "../lesson-editor/add-moment.ts";
import { navigate } from "../../components/address.ts";
import { lessons } from "../../../lessons/catalog/lessons.ts";
import {
  CHECK,
  GLOSSARY,
  linkTo,
  linkToPractice,
  linkToSandbox,
  linkToSheet,
  linkToTeach,
  linkToWorkshop,
  linkBackToLesson,
  linkToEditor,
  WORKSHOP,
} from "../../store/routes.ts";
import { sampleNodes } from "../../store/sample-nodes.ts";
import type { Lab } from "../../store/lab.ts";
import type { Run } from "../../store/run.ts";
import { actionsFor } from "../../store/menu-actions.ts";
import { holdOrRelease, isHolding, clearAllFaults } from "../../store/scripts.ts";
import { inDisplayOrder } from "../../store/setting-order.ts";
import { partitionPresets } from "../../store/partition-presets.ts";
import type { Target } from "../../store/target.ts";
import type { Manifest } from "../../../worker/messages/manifest.ts";
import { designCommands } from "../sandbox/commands.ts";
import { EXPORTS, exportNow } from "../export/exports.ts";
import { chooseFile } from "../files/choose-file.ts";
import { saveScript } from "../files/save.ts";
import { shareRun } from "../files/share.ts";
import { install } from "../offline/install.ts";
import { panelsFor } from "../panel-list.ts";
import { viewsFor } from "../view-list.ts";
import { chaosLevels } from "../controls/chaos-levels.ts";

/** A command in the palette. */
export interface PaletteCommand {
  readonly id: string;
  readonly group: string;
  readonly label: string;
  /** Small text at the end of the row, such as the shortcut or script line. */
  readonly aside?: string;
  readonly keywords: readonly string[];
  readonly run: () => void;
}

/** Returns the commands that are available in the current state. */
export function availableCommands(
  lab: Lab,
  manifest: Manifest | null,
  run: Run,
  settings: Run["settings"],
  selected: Target | null,
): readonly PaletteCommand[] {
  return [
    ...designCommands(lab),
    // A recording can't be changed.
    ...(manifest?.recording ? [] : runCommands(lab, manifest, run, settings, selected)),
    ...exportCommands(lab),
    ...pageCommands(lab),
    ...lessons.map((lesson) => ({
      id: `lesson ${lesson.id}`,
      group: "Lessons",
      label: lesson.title,
      aside: lesson.chapter,
      keywords: [lesson.summary, ...lesson.realWorld],
      run: () => {
        navigate(linkTo(lesson.id, null));
      },
    })),
  ];
}

/** Returns the commands that change the run or explore other runs of the same lesson. */
function runCommands(
  lab: Lab,
  manifest: Manifest | null,
  run: Run,
  settings: Run["settings"],
  selected: Target | null,
): readonly PaletteCommand[] {
  return [
    ...(manifest?.presets ?? []).map((preset) => ({
      id: `preset ${preset.id}`,
      group: preset.opens ? "Scenarios" : "Presets",
      label: preset.label,
      ...(preset.key === undefined ? {} : { aside: preset.key.toUpperCase() }),
      keywords: [preset.help],
      run: () => void lab.interventions.preset(preset.id),
    })),
    ...selectionCommands(lab, manifest, run, selected),
    ...nodeCommands(lab, manifest, run),
    {
      id: "heal all",
      group: "Faults",
      label: "Heal all",
      aside: "H",
      keywords: ["restart"],
      run: () => void lab.interventions.healAll(),
    },
    {
      ...scriptCommand(
        lab,
        "Faults",
        holdOrRelease(run),
        isHolding(run) ? "Resume automatic delivery" : "Manual delivery",
      ),
      aside: "G",
    },
    ...clearFaultsCommand(lab, run),
    ...partitionCommands(lab, manifest, run, selected),
    ...chaosCommands(lab),
    ...undoCommands(lab, run),
    {
      id: "partition by list",
      group: "Faults",
      label: "Partition the network…",
      keywords: ["split"],
      run: () => lab.overlays.setOverlay("partition"),
    },
    ...settingCommands(lab, manifest, settings),
    ...learnCommands(lab, manifest),
    ...counterexampleCommands(lab, manifest),
    ...comparisonCommands(lab, run),
  ];
}

/** Returns the commands that open the lesson, the lab, or the challenges. */
function learnCommands(lab: Lab, manifest: Manifest | null): readonly PaletteCommand[] {
  const { lesson, left, route } = lab.page.getState();
  const scenes = manifest && linkBackToLesson(lesson, left);
  if (scenes === null) return [];
  if (route.type === "scenes")
    return [
      {
        id: "laboratory",
        group: "Learn",
        label: "Open this run in the lab",
        keywords: ["tools experiment"],
        run: () => void lab.loader.open({ lab: true }),
      },
    ];
  return [
    {
      id: "scenes",
      group: "Learn",
      label: "Back to lesson",
      keywords: ["learn lesson tour guide"],
      run: () => {
        navigate(scenes);
      },
    },
    {
      id: "challenges",
      group: "Learn",
      label: "Challenges: break it yourself…",
      keywords: ["learn challenge exercise rule"],
      run: () => lab.panels.openPanel("challenges"),
    },
  ];
}

/** Returns the commands that search for a counterexample, including one for each rule. */
function counterexampleCommands(lab: Lab, manifest: Manifest | null): readonly PaletteCommand[] {
  if (!manifest || manifest.design || manifest.scenario === WORKSHOP) return [];
  return [
    {
      id: "find a counterexample",
      group: "Runs",
      label: "Find a counterexample…",
      aside: "B",
      keywords: ["search violation why break guarantee failing run"],
      run: () => lab.explanations.openSearch(),
    },
    ...manifest.rules.map((rule) => ({
      id: `why ${rule.id}`,
      group: "Runs",
      label: `See what breaks: ${rule.label}`,
      aside: `rule ${rule.id} off`,
      keywords: ["search violation rule", rule.id],
      run: () => void lab.interventions.findOutWhy(rule.id),
    })),
  ];
}

/** Returns the commands for comparing runs and managing branches. */
function comparisonCommands(lab: Lab, run: Run): readonly PaletteCommand[] {
  const compared = lab.page.getState().compared !== null;
  return [
    {
      id: "compare",
      group: "Runs",
      label: compared ? "Stop comparing" : "Compare two runs, side by side…",
      keywords: ["beside setting rule seed lesson future"],
      run: () => (compared ? lab.comparison.compare(null) : lab.overlays.setOverlay("compare")),
    },
    ...(run.branches.length < 2
      ? []
      : [
          {
            id: "futures",
            group: "Runs",
            label: `Branches (${run.branches.length})…`,
            keywords: ["lanes branches fork name delete return"],
            run: () => lab.overlays.setOverlay("branches"),
          },
        ]),
  ];
}

function exportCommands(lab: Lab): readonly PaletteCommand[] {
  return EXPORTS.map((format) => ({
    id: `export ${format.id}`,
    group: "Export",
    label: `Save: ${format.label}`,
    keywords: ["export download", format.help],
    run: () => exportNow(lab, format),
  }));
}

function scriptCommand(lab: Lab, group: string, line: string, label = line): PaletteCommand {
  return {
    id: line,
    group,
    label,
    ...(label === line ? {} : { aside: line }),
    keywords: [],
    run: () => void lab.interventions.tryIntervene(line),
  };
}

/** Returns the actions for the selected node, link, or message. */
function selectionCommands(
  lab: Lab,
  manifest: Manifest | null,
  run: Run,
  selected: Target | null,
): readonly PaletteCommand[] {
  if (!manifest || !selected) return [];
  const name = {
    node: () => (selected.type === "node" ? selected.id : ""),
    link: () => (selected.type === "link" ? `${selected.from}–${selected.to}` : ""),
    message: () => (selected.type === "message" ? `m${selected.id}` : ""),
    event: () => "",
  }[selected.type]();
  return actionsFor(selected, run, manifest).map(({ label, line, help }) => ({
    ...scriptCommand(lab, `Actions for ${name}`, line, label),
    keywords: [name, help ?? ""],
  }));
}

function clearFaultsCommand(lab: Lab, run: Run): readonly PaletteCommand[] {
  const lines = clearAllFaults(run);
  if (lines === null) return [];
  return [
    {
      ...scriptCommand(lab, "Faults", lines, "Clear all faults"),
      aside: "",
      keywords: ["heal restart"],
    },
  ];
}

function partitionCommands(
  lab: Lab,
  manifest: Manifest | null,
  run: Run,
  selected: Target | null,
): readonly PaletteCommand[] {
  if (!manifest) return [];
  const center = selected?.type === "node" ? selected.id : null;
  return partitionPresets(manifest, run, center, null).map(({ id, label, help, script }) => ({
    id: `split ${id}`,
    group: "Partition presets",
    label,
    keywords: [help, "partition split"],
    run: () => void lab.interventions.tryIntervene(script),
  }));
}

function chaosCommands(lab: Lab): readonly PaletteCommand[] {
  const now = lab.page.getState().chaosLevel;
  return chaosLevels()
    .filter(({ level }) => level !== now)
    .map(({ level, label }) => ({
      id: `trouble ${level}`,
      group: "Chaos mode",
      label: `Chaos mode: ${label}`,
      keywords: ["random faults"],
      run: () => void lab.interventions.setChaosLevel(level),
    }));
}

function undoCommands(lab: Lab, { undo }: Run): readonly PaletteCommand[] {
  const command = (id: string, label: string, aside: string, run: () => void): PaletteCommand => ({
    id,
    group: "Faults",
    label,
    aside,
    keywords: [],
    run,
  });
  return [
    ...(undo.undo === null
      ? []
      : [command("undo", `Undo: ${undo.undo}`, "Ctrl Z", () => void lab.interventions.undo())]),
    ...(undo.redo === null
      ? []
      : [command("redo", `Redo: ${undo.redo}`, "Ctrl Y", () => void lab.interventions.redo())]),
  ];
}

function nodeCommands(lab: Lab, manifest: Manifest | null, run: Run): readonly PaletteCommand[] {
  const { selected } = lab.page.getState();
  const chosen = selected?.type === "node" ? selected.id : null;
  return sampleNodes(manifest?.nodes ?? [], 20, chosen).flatMap(({ id }) => {
    const down = run.nodes.get(id)?.status === "crashed";
    const command = scriptCommand(lab, "Faults", down ? `restart ${id}` : `crash ${id}`);
    return [{ ...command, keywords: [down ? "Restart" : "Crash"] }];
  });
}

function settingCommands(
  lab: Lab,
  manifest: Manifest | null,
  settings: Run["settings"],
): readonly PaletteCommand[] {
  const rules = (manifest?.rules ?? []).map((rule) => {
    const on = settings.rules[rule.id] !== false;
    const line = `rule ${rule.id} ${on ? "off" : "on"}`;
    const label = on ? `Turn off ${rule.label}` : `Turn on ${rule.label}`;
    return scriptCommand(lab, "Protocol rules", line, label);
  });
  const parameters = (manifest?.parameters ?? []).flatMap((parameter) =>
    inDisplayOrder(parameter.values)
      .filter((value) => value.value !== settings.parameters[parameter.id])
      .map((value) =>
        scriptCommand(
          lab,
          "Settings",
          `set ${parameter.id} ${value.value}`,
          `${parameter.label}: ${value.label}`,
        ),
      ),
  );
  return [...parameters, ...rules];
}

/** Returns the commands that print the current lesson, edit it, or turn its run into a scene. */
function teachingCommands(
  lab: Lab,
  page: (id: string, label: string, aside: string, run: () => void) => PaletteCommand,
): readonly PaletteCommand[] {
  if (isPreviewFrame()) return [];
  const { lessonMeta, route, manifest } = lab.page.getState();
  const id = route.type === "scenes" ? route.lesson : lessonMeta?.id;
  const showsRun = manifest !== null && (route.type === "scenes" || route.type === "lesson");
  return [
    ...(id === undefined
      ? []
      : [
          page("sheet", "Teaching notes", "", () => navigate(linkToSheet(id))),
          page("handout", "Student handout", "", () => navigate(linkToSheet(id, false))),
          page("edit-lesson", "Edit this lesson", "", () => navigate(linkToEditor(id))),
        ]),
    ...(showsRun
      ? [
          page("add-scene", "Add this moment as a scene", "", () => addMoment(lab)),
          page("add-to-lecture", "Add to a lecture", "", () => void addToLecture(lab)),
        ]
      : []),
  ];
}

/**
 * Returns a command for each of the lab's panels and views, including those hidden under “More tools.” Each command
 * opens its panel or view and focuses its tab.
 */
export function panelCommands(lab: Lab): readonly PaletteCommand[] {
  const { manifest, route, embed } = lab.page.getState();
  if (!manifest || route.type !== "lesson" || embed !== null) return [];
  const command = (id: string, label: string, open: () => void): PaletteCommand => ({
    id: `panel ${id}`,
    group: "Panels",
    label: `Go to ${label}`,
    keywords: ["more tools", ...(id === "settings" ? ["seed rules"] : [])],
    run() {
      lab.page.setState({ presenter: false, moreTools: true });
      open();
      focusTab(id);
    },
  });
  return [
    ...panelsFor(manifest).map(({ id, label }) =>
      command(id, label, () => lab.panels.openPanel(id)),
    ),
    ...viewsFor(manifest).map(({ id, label }) => command(id, label, () => lab.panels.openView(id))),
  ];
}

/** Focuses a tab once the palette has closed and the tab's code has loaded. It gives up after a second or so. */
function focusTab(id: string, framesLeft = 60): void {
  requestAnimationFrame(() => {
    const tab = document.querySelector<HTMLElement>(`[role=tab][data-tab="${id}"]`);
    if (tab) tab.focus();
    else if (framesLeft > 0) focusTab(id, framesLeft - 1);
  });
}

function pageCommands(lab: Lab): readonly PaletteCommand[] {
  const page = (id: string, label: string, aside: string, run: () => void): PaletteCommand => ({
    id: `page ${id}`,
    group: "General",
    label,
    aside,
    keywords: [],
    run,
  });
  return [
    page("play", "Play or pause", "Space", () => lab.playbackControls.toggle()),
    page("start", "Restart", "", () => void lab.playbackControls.seek(0)),
    page("step back", "Step back", ",", () => void lab.playbackControls.step(-1)),
    page("step forward", "Step forward", ".", () => void lab.playbackControls.step(1)),
    page("slower", "Slower", "[", () => lab.playbackControls.changeSpeed(-1)),
    page("faster", "Faster", "]", () => lab.playbackControls.changeSpeed(1)),
    page("share", "Share this run", "", () => shareRun(lab)),
    page("save", "Save the script of this run", "", () => void saveScript(lab)),
    page("open", "Open a script, recording, or trace…", "", () => chooseFile(lab)),
    page("present", "Present", "F", () => lab.page.setState({ presenter: true })),
    {
      ...page("sandbox", "Sandbox: build your own system", "", () => {
        navigate(linkToSandbox());
      }),
      keywords: ["design interview architecture mermaid"],
    },
    {
      ...page("practice", "Practice: exam problems with worked solutions", "", () => {
        navigate(linkToPractice());
      }),
      keywords: ["exercises quiz study drill"],
    },
    {
      ...page("workshop", "Workshop: write your own protocol", "", () => {
        navigate(linkToWorkshop());
      }),
      keywords: ["code editor program javascript typescript maelstrom gossip glomers"],
    },
    {
      ...page("teach", "Teach: assignments, grading, and lectures", "", () => {
        navigate(linkToTeach());
      }),
      keywords: ["instructor course homework submissions scorm lms handouts"],
    },
    page("lectures", "Build a lecture", "", () => navigate(linkToTeach("lectures"))),
    page("questions", "Export questions as GIFT or QTI", "", () =>
      navigate(linkToTeach("questions")),
    ),
    page("check", "Consistency checker", "", () => {
      navigate(linkTo(CHECK, null));
    }),
    page("home", "Home: map, list, and learning paths", "", () => {
      navigate("#/");
    }),
    page("glossary", "Glossary", "", () => {
      navigate(linkTo(GLOSSARY, null));
    }),
    ...teachingCommands(lab, page),
    page("keys", "Keyboard shortcuts and screen reader settings", "?", () =>
      lab.overlays.setOverlay("keys"),
    ),
    page("lessons", "All lessons", "", () => lab.overlays.setOverlay("lessons")),
    page("offline", "Download everything for offline use", "", () =>
      lab.overlays.setOverlay("offline"),
    ),
    ...(lab.page.getState().installable
      ? [page("install", "Install app", "", () => void install(lab))]
      : []),
  ];
}

/**
 * Returns whether the user's input looks like a script command rather than a search. It does if it starts with a verb
 * such as `crash`.
 */
export function isLine(words: string, manifest: Manifest | null): boolean {
  const [verb = ""] = words.trim().toLowerCase().split(/\s/, 1);
  return manifest?.verbs.includes(verb) ?? false;
}

/** Returns the commands that match every word. Commands whose label contains all the words come first. */
export function findCommands(
  commands: readonly PaletteCommand[],
  words: string,
): readonly PaletteCommand[] {
  const wanted = words.toLowerCase().split(/\s+/).filter(Boolean);
  const label = (command: PaletteCommand): string => command.label.toLowerCase();
  const text = (command: PaletteCommand): string =>
    [command.group, command.label, command.aside, ...command.keywords].join(" ").toLowerCase();
  const rank = (command: PaletteCommand): number =>
    wanted.every((word) => label(command).includes(word)) ? 0 : 1;
  return commands
    .filter((command) => wanted.every((word) => text(command).includes(word)))
    .toSorted((a, b) => rank(a) - rank(b));
}
