import { useLayoutEffect, useRef } from "react";
import styles from "./Album.module.css";
import type { Photo } from "./photos.ts";

/** Fills its positioned parent with a photo of the stage. */
export function Print({ photo }: { readonly photo: Photo }) {
  const host = useRef<HTMLSpanElement>(null);
  // A shadow root keeps the photo's IDs and data attributes from being mistaken for the stage's.
  const root = useRef<ShadowRoot>(null);
  useLayoutEffect(() => {
    root.current ??= host.current!.attachShadow({ mode: "closed" });
    photo.setAttribute("style", "display: block; width: 100%; height: 100%; object-fit: contain");
    root.current.replaceChildren(photo);
  }, [photo]);
  return <span ref={host} inert data-photo={photo.ariaLabel} className={styles.photo} />;
}
