import type { ComponentPropsWithRef } from "react";

interface ScrollRegionProps extends ComponentPropsWithRef<"div"> {
  readonly label: string;
}

/** A part of the page that scrolls by itself, and so can be reached by keyboard. */
export function ScrollRegion({ label, ...props }: ScrollRegionProps) {
  // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex
  return <div role="region" aria-label={label} tabIndex={0} {...props} />;
}
