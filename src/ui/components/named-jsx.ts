/**
 * The JSX runtime of `src/ui`, installed by `tools/vite/named-jsx.ts`. It wraps React's runtime so that text and
 * accessible labels show display names in place of node IDs. Components therefore work only with IDs, and none of them
 * can forget to show a name.
 */
import { cloneElement, createElement, Fragment, useContext, type ReactElement } from "react";
import * as development from "react/jsx-dev-runtime";
import * as production from "react/jsx-runtime";
import { asWritten, NamesContext } from "./names-context.ts";

type Props = Readonly<Record<string, unknown>>;

/** The elements that hold scripts and other literal text. */
const LITERAL = new Set<unknown>(["code", "pre", "kbd", "textarea", "style"]);
const LABELS = ["aria-label", "aria-description", "aria-valuetext", "title"];

function NamedText({ text }: { readonly text: string }): string {
  return useContext(NamesContext)(text);
}

function NamedLabels({ element }: { readonly element: ReactElement<Props> }): ReactElement {
  const rename = useContext(NamesContext);
  const labels: Record<string, string> = {};
  for (const name of LABELS) {
    const label = element.props[name];
    if (typeof label === "string") labels[name] = rename(label);
  }
  return cloneElement(element, labels);
}

function nameChildren(children: unknown, index = 0): unknown {
  if (Array.isArray(children)) return children.map((child, i) => nameChildren(child, i));
  if (typeof children !== "string" || children.trim() === "") return children;
  return createElement(NamedText, { text: children, key: `text ${index}` });
}

function withNames<Type, Rest extends unknown[]>(
  create: (type: Type, props: unknown, ...rest: Rest) => ReactElement,
) {
  return (type: Type, props: Props, ...rest: Rest): ReactElement => {
    if (typeof type !== "string" && type !== Fragment) return create(type, props, ...rest);
    if (LITERAL.has(type)) {
      const element = create(type, props, ...rest);
      return createElement(
        NamesContext,
        { value: asWritten, key: element.key ?? undefined },
        element,
      );
    }
    const { children } = props;
    const named = {
      // An option's value defaults to its text, and it has to remain the ID.
      ...(type === "option" && { value: children }),
      ...props,
      children: nameChildren(children),
    };
    const element = create(type, named, ...rest) as ReactElement<Props>;
    return LABELS.some((name) => name in props)
      ? createElement(NamedLabels, { element, key: element.key ?? undefined })
      : element;
  };
}

export { Fragment };
export const jsx = withNames(production.jsx);
export const jsxs = withNames(production.jsxs);
export const jsxDEV = withNames(development.jsxDEV);
