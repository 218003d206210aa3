import { ChevronRight } from "lucide-react";
import {
  componentNamed,
  labelOf,
  type Component,
  type Design,
} from "../../../../sandbox/design/design.ts";
import { wiringProblem } from "../../../../sandbox/design/wires.ts";
import { Button } from "../../../components/Button.tsx";
import { useLab } from "../../../components/lab-context.ts";
import { getDesigns } from "../../../store/designs.ts";
import { Flyout } from "../../controls/Flyout.tsx";
import styles from "./Inspector.module.css";

/** Lists a component's wires and adds new ones, which is how the keyboard wires a design. */
export function WireList({
  design,
  component,
}: {
  readonly design: Design;
  readonly component: Component;
}) {
  const lab = useLab();
  const { name } = component;
  const label = (other: string): string => labelOf(componentNamed(design, other)!);
  const canWire = (from: Component, to: Component): boolean =>
    from !== to &&
    wiringProblem(from.kind, to.kind) === null &&
    !design.wires.some((wire) => wire.from === from.name && wire.to === to.name);
  const menus = [
    {
      title: "Connect to…",
      others: design.components.filter((other) => canWire(component, other)),
      ends: (other: string) => [name, other] as const,
    },
    {
      title: "Connect from…",
      others: design.components.filter((other) => canWire(other, component)),
      ends: (other: string) => [other, name] as const,
    },
  ];
  return (
    <section aria-label="Wires">
      <h3>Wires</h3>
      {design.wires
        .filter(({ from, to }) => from === name || to === name)
        .map(({ from, to }) => (
          <button
            key={`${from}>${to}`}
            type="button"
            className={styles.wire}
            onClick={() => lab.sandbox.selectPart({ type: "wire", from, to })}
          >
            {`${label(from)} → ${label(to)}`}
            <ChevronRight aria-hidden="true" />
          </button>
        ))}
      <div className={styles.checks}>
        {menus.map(({ title, others, ends }) => (
          <Flyout key={title} name={title} face={title} button={{ disabled: others.length === 0 }}>
            {(close) => (
              <div className={styles.targets}>
                {others.map((other) => (
                  <Button
                    key={other.name}
                    onClick={() => {
                      close();
                      void getDesigns(lab).connect(...ends(other.name));
                    }}
                  >
                    {labelOf(other)}
                  </Button>
                ))}
              </div>
            )}
          </Flyout>
        ))}
      </div>
    </section>
  );
}
