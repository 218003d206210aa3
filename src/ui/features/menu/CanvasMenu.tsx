import { ChartGantt, ScanSearch, SlidersHorizontal, Spline } from "lucide-react";
import { useLayoutEffect, useRef } from "react";
import { actionsForChild } from "../../store/child-actions.ts";
import { actionsFor } from "../../store/menu-actions.ts";
import type { Menu, MenuItem } from "../../store/slices/selection.ts";
import type { Target } from "../../store/target.ts";
import { useLab, usePage } from "../../components/lab-context.ts";
import { ACTION_ICONS } from "../../components/action-icons.ts";
import { positionPopover } from "../../components/position-popover.ts";
import styles from "./CanvasMenu.module.css";

const ICONS = {
  ...ACTION_ICONS,
  configure: SlidersHorizontal,
  wire: Spline,
  inspect: ScanSearch,
  trace: ChartGantt,
};

/** The canvas's context menu, which lists the actions for a node, link, or message. */
export function CanvasMenu() {
  const menu = usePage((page) => page.menu);
  // The key remounts the menu when its position or target changes, so that it takes the focus again.
  return menu && <OpenMenu key={`${JSON.stringify(menu)}`} {...menu} />;
}

function OpenMenu({ target, at, custom }: Menu) {
  const lab = useLab();
  const run = usePage((page) => page.shown);
  const manifest = usePage((page) => page.manifest);
  const inLesson = usePage((page) => page.route.type === "scenes");
  const isChild = usePage((page) => page.level === "five");
  const canInspect = usePage((page) => inLesson || (!page.presenter && page.embed === null));
  const list = useRef<HTMLDivElement>(null);
  // Whether the user has pressed inside the menu. The tap that opens the menu ends with a click event, which must not
  // activate the item that appears under the finger.
  const pressed = useRef(false);
  const available = manifest && !custom ? actionsFor(target, run, manifest) : [];
  const actions = (isChild ? actionsForChild(available) : available).map(
    ({ line, ...action }): MenuItem => ({
      ...action,
      run: () => void lab.interventions.tryIntervene(line),
    }),
  );
  const inspect: MenuItem = {
    type: "inspect",
    label: "Inspect",
    run: () => (inLesson ? lab.selection.select(target) : lab.selection.inspect(target)),
  };
  // The inspector's fields have no wording for a child, who gets it only when the menu would otherwise be empty.
  const offersInspect = canInspect && (!isChild || actions.length === 0);
  const groups = custom?.groups ?? [offersInspect ? [...actions, inspect] : actions];
  const title = custom?.title ?? nameOf(target, isChild);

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
  useLayoutEffect(() => {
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
      aria-label={title}
      className={styles.menu}
      onKeyDown={moveFocus}
      onPointerDown={() => (pressed.current = true)}
      onClickCapture={(event) => event.detail > 0 && !pressed.current && event.stopPropagation()}
      onContextMenu={(event) => event.preventDefault()}
    >
      <strong aria-hidden="true">{title}</strong>
      {groups
        .filter((items) => items.length > 0)
        .flatMap((items, i) => [
          ...(i > 0 ? [<hr key={i} />] : []),
          ...items.map(({ type, label, help, run: act }, k) => {
            const Icon = ICONS[type];
            return (
              <button
                key={`${i} ${k}`}
                type="button"
                role="menuitem"
                tabIndex={-1}
                title={help}
                onClick={() => {
                  lab.selection.closeMenu();
                  act();
                }}
              >
                <Icon aria-hidden="true" />
                {label}
              </button>
            );
          }),
        ])}
    </div>
  );
}

function nameOf(target: Target, isChild: boolean): string {
  if (target.type === "link") return `${target.from} – ${target.to}`;
  if (target.type !== "message") return String(target.id);
  return isChild ? "This message" : `m${target.id}`;
}
