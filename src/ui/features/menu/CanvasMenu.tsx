import { ScanSearch } from "lucide-react";
import { useEffect, useLayoutEffect, useRef } from "react";
import { actionsFor } from "../../store/menu-actions.ts";
import type { Menu } from "../../store/slices/selection.ts";
import type { Target } from "../../store/target.ts";
import { useLab, usePage } from "../../components/lab-context.ts";
import { ACTION_ICONS } from "../../components/action-icons.ts";
import { positionPopover } from "../../components/position-popover.ts";
import styles from "./CanvasMenu.module.css";

/** The canvas's context menu, which lists the actions for a node, link, or message. */
export function CanvasMenu() {
  const menu = usePage((page) => page.menu);
  // The key remounts the menu when its position or target changes, so that it takes the focus again.
  return menu && <OpenMenu key={`${JSON.stringify(menu)}`} {...menu} />;
}

function OpenMenu({ target, at }: Menu) {
  const lab = useLab();
  const run = usePage((page) => page.shown);
  const manifest = usePage((page) => page.manifest);
  const inLesson = usePage((page) => page.route.type === "scenes");
  const canInspect = usePage((page) => inLesson || (!page.presenter && page.embed === null));
  const list = useRef<HTMLDivElement>(null);
  // Whether the user has pressed inside the menu. The tap that opens the menu ends with a click event, which must not
  // activate the item that appears under the finger.
  const pressed = useRef(false);
  const actions = manifest ? actionsFor(target, run, manifest) : [];

  useLayoutEffect(() => {
    const element = list.current;
    if (!element) return;
    const before = document.activeElement;
    element.showPopover();
    const stopPositioning = positionPopover(element, at);
    element.querySelector<HTMLElement>("[role=menuitem]")?.focus();
    return () => {
      stopPositioning();
      if (before instanceof HTMLElement) before.focus({ preventScroll: true });
    };
  }, [at]);
  useEffect(() => {
    const closeIfOutside = (event: PointerEvent): void => {
      if (!list.current?.contains(event.target as Node)) lab.selection.closeMenu();
    };
    window.addEventListener("pointerdown", closeIfOutside, true);
    return () => window.removeEventListener("pointerdown", closeIfOutside, true);
  }, [lab]);

  const moveFocus = (event: React.KeyboardEvent): void => {
    const items = [...(list.current?.querySelectorAll<HTMLElement>("[role=menuitem]") ?? [])];
    const here = items.indexOf(document.activeElement as HTMLElement);
    const next = {
      ArrowDown: here + 1,
      ArrowUp: here - 1 + items.length,
      Home: 0,
      End: items.length - 1,
    }[event.key];
    if (next !== undefined) items[next % items.length]?.focus();
    else if (event.key === "Escape" || event.key === "Tab") lab.selection.closeMenu();
    else if (event.key !== "Enter" && event.key !== " ") return;
    // Keep these keys from triggering the page's shortcuts.
    event.stopPropagation();
    if (event.key !== "Enter" && event.key !== " ") event.preventDefault();
  };

  return (
    <div
      ref={list}
      popover="manual"
      role="menu"
      tabIndex={-1}
      aria-label={nameOf(target)}
      className={styles.menu}
      onKeyDown={moveFocus}
      onPointerDown={() => (pressed.current = true)}
      onClickCapture={(event) => event.detail > 0 && !pressed.current && event.stopPropagation()}
      onContextMenu={(event) => event.preventDefault()}
    >
      <strong aria-hidden="true">{nameOf(target)}</strong>
      {actions.map(({ type, label, line, help }) => {
        const Icon = ACTION_ICONS[type];
        return (
          <button
            key={line}
            type="button"
            role="menuitem"
            tabIndex={-1}
            title={help}
            onClick={() => {
              lab.selection.closeMenu();
              void lab.interventions.tryIntervene(line);
            }}
          >
            <Icon aria-hidden="true" />
            {label}
          </button>
        );
      })}
      {canInspect && (
        <button
          type="button"
          role="menuitem"
          tabIndex={-1}
          onClick={() => {
            lab.selection.closeMenu();
            if (inLesson) lab.selection.select(target);
            else lab.selection.inspect(target);
          }}
        >
          <ScanSearch aria-hidden="true" />
          Inspect
        </button>
      )}
    </div>
  );
}

function nameOf(target: Target): string {
  if (target.type === "link") return `${target.from} – ${target.to}`;
  return target.type === "message" ? `m${target.id}` : String(target.id);
}
