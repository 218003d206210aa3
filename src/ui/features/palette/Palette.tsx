import { Command } from "cmdk";
import { useContext } from "react";
import { useLab, usePage, useRun } from "../../components/lab-context.ts";
import { Dialog } from "../../components/Dialog.tsx";
import {
  availableCommands,
  panelCommands,
  findCommands,
  isLine,
  type PaletteCommand,
} from "./commands.ts";
import styles from "./Palette.module.css";
import { NamesContext } from "../../components/names-context.ts";

/** The command palette. It searches all available commands and can also run any script line. */
export function Palette() {
  const lab = useLab();
  const words = usePage((page) => page.search);
  const manifest = usePage((page) => page.manifest);
  const run = usePage((page) => page.shown);
  const selected = usePage((page) => page.selected);
  const settings = useRun((now) => now.settings);
  const rename = useContext(NamesContext);
  const close = (): void => lab.overlays.setOverlay(null);
  const commands = findCommands(
    [...availableCommands(lab, manifest, run, settings, selected), ...panelCommands(lab)].map(
      // Search the label that the user sees, and keep the IDs as keywords.
      (command) => ({
        ...command,
        label: rename(command.label),
        keywords: [...command.keywords, command.label],
      }),
    ),
    words,
  );
  const groups = [...new Set(commands.map((command) => command.group))];
  const line = words.trim();
  // In the Sandbox, “add cache” is a search for that command rather than an incomplete script line.
  const asLine = isLine(line, manifest) && commands[0]?.group !== "Design";
  const choose = (command: PaletteCommand): void => {
    close();
    command.run();
  };
  const runLine = line !== "" && (
    <Command.Group heading="Run command">
      <Command.Item
        value={`run ${line}`}
        onSelect={() => {
          close();
          void lab.interventions.tryIntervene(line);
        }}
      >
        <code>{line}</code>
        <small>at the playhead</small>
      </Command.Item>
    </Command.Group>
  );
  return (
    <Dialog title="Search or run a command" from="top" onClose={close}>
      <Command label="Search or run a command" loop shouldFilter={false} className={styles.palette}>
        <Command.Input
          data-first
          value={words}
          onValueChange={(search) => lab.page.setState({ search })}
          placeholder="Search, or type a command such as crash n1"
        />
        <Command.List className={styles.list}>
          {asLine && runLine}
          {groups.map((group) => (
            <Command.Group key={group} heading={group}>
              {commands
                .filter((command) => command.group === group)
                .map((command) => (
                  <Command.Item
                    key={command.id}
                    value={command.id}
                    onSelect={() => choose(command)}
                  >
                    <span>{command.label}</span>
                    {command.aside !== undefined && <small>{command.aside}</small>}
                  </Command.Item>
                ))}
            </Command.Group>
          ))}
          {!asLine && runLine}
        </Command.List>
      </Command>
    </Dialog>
  );
}
