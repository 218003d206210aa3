import { inDisplayOrder } from "../../store/setting-order.ts";
import type { Manifest } from "../../../worker/messages/manifest.ts";
import { useLab, usePage, useRun } from "../../components/lab-context.ts";
import { namesAt } from "../../../worker/messages/names.ts";
import { Segmented } from "../../components/Segmented.tsx";
import { Select } from "../../components/Select.tsx";
import { choicesWith } from "../../../worker/messages/parameters.ts";
import styles from "./MainSetting.module.css";

interface Setting {
  readonly label: string;
  readonly help: string;
  readonly choices: Manifest["parameters"][number]["values"];
  readonly captions: Readonly<Record<string, string>>;
  /** The script command that changes the setting, such as `set mode`. The new value is appended to it. */
  readonly command: string;
}

/** The setting's choices appear side by side if they fit in this many characters, including padding. */
const MAX_WIDTH = { narrow: 42, wide: 66 };
const PADDING = 4;

const ON_OFF = [
  { value: "off", label: "Off" },
  { value: "on", label: "On" },
];

/** The control for the lesson's most important setting, such as the choice between CP and AP. */
export function MainSetting({ narrow = false }: { readonly narrow?: boolean }) {
  const lab = useLab();
  const manifest = usePage((page) => page.manifest);
  const main = manifest?.lab?.mainSetting;
  const value = useRun(({ settings }) => {
    if (!main) return "";
    if ("parameter" in main) return settings.parameters[main.parameter] ?? "";
    return settings.rules[main.rule] === false ? "off" : "on";
  });
  const reword = usePage((page) => namesAt(page.manifest, page.level)?.reword);
  const isChild = usePage((page) => page.level === "five");
  const setting = manifest && settingOf(manifest, value, isChild);
  if (!setting) return null;
  const { label, help, choices, captions, command } = reword ? reworded(setting, reword) : setting;
  const change = (next: string): void => void lab.interventions.tryIntervene(`${command} ${next}`);
  // On a narrow screen, omit the setting's name if its choices have captions that explain them.
  const showName = !narrow || Object.keys(captions).length === 0;
  const width = choices.reduce(
    (sum, choice) => sum + choice.label.length + (captions[choice.value]?.length ?? 0) + PADDING,
    showName ? label.length : 0,
  );
  return (
    <div className={styles.main} data-main-setting title={help}>
      {width <= MAX_WIDTH[narrow ? "narrow" : "wide"] ? (
        <Segmented
          prominent
          name={label}
          showName={showName}
          choices={choices.map((choice) => ({
            value: choice.value,
            title: choice.help,
            label: (
              <>
                {choice.label}
                {captions[choice.value] !== undefined && <small> {captions[choice.value]}</small>}
              </>
            ),
          }))}
          value={value}
          onChange={change}
        />
      ) : (
        <label>
          <span>{label}</span>
          <Select choices={choices} value={value} onChange={change} />
        </label>
      )}
    </div>
  );
}

/** Returns the setting in the reading level's words. A choice that gets a new name loses its technical caption. */
function reworded(setting: Setting, reword: (text: string) => string): Setting {
  const kept = setting.choices.filter(({ label }) => reword(label) === label);
  return {
    ...setting,
    label: reword(setting.label),
    choices: setting.choices.map((choice) => ({ ...choice, label: reword(choice.label) })),
    captions: Object.fromEntries(
      Object.entries(setting.captions).filter(([of]) => kept.some(({ value }) => value === of)),
    ),
  };
}

function settingOf(
  { lab, parameters, rules }: Manifest,
  value: string,
  isChild: boolean,
): Setting | null {
  const main = lab?.mainSetting;
  if (!main) return null;
  if ("rule" in main) {
    const { label, eli5, expert } = rules.find(({ id }) => id === main.rule)!;
    const name = label[0]!.toUpperCase() + label.slice(1);
    return {
      label: name,
      help: isChild ? eli5 : expert,
      choices: ON_OFF,
      captions: {},
      command: `rule ${main.rule}`,
    };
  }
  const parameter = parameters.find(({ id }) => id === main.parameter)!;
  const { label, help } = parameter;
  const { captions = {} } = main;
  return {
    label,
    help,
    choices: inDisplayOrder(choicesWith(parameter, value)),
    captions,
    command: `set ${main.parameter}`,
  };
}
