import { describe, expect, test } from "vitest";
import {
  linkTo,
  linkToAttempt,
  linkToLaboratory,
  linkToReference,
  linkToScene,
  linkToSheet,
  linkToTerm,
  placeOf,
  readAddress,
  wayToScenes,
} from "./routes.ts";

describe("addresses", () => {
  test("name a lesson, a run and a seed", () => {
    expect(readAddress("#/raft-election?run=abc_-")).toMatchObject({
      lesson: "raft-election",
      run: "abc_-",
      seed: null,
    });
    expect(readAddress(linkToAttempt(linkTo("cap", "x"), "write-back"))).toMatchObject({
      run: "x",
      without: "write-back",
    });
    expect(readAddress("/cap?seed=7")).toMatchObject({ lesson: "cap", run: null, seed: 7 });
  });

  test("without a lesson are the beginning", () => {
    for (const hash of ["", "#", "#/", "/"]) expect(readAddress(hash).lesson).toBeNull();
  });

  test("with nonsense in them are read as far as they make sense", () => {
    expect(readAddress("#/cap/?seed=-1&x=%&embed=yes&theme=pink&play=2")).toEqual({
      lesson: "cap",
      laboratory: false,
      scene: null,
      recording: null,
      run: null,
      without: null,
      seed: null,
      embed: false,
      theme: null,
      play: null,
    });
  });

  test("say how a frame of another page wants it", () => {
    expect(readAddress("#/cap?embed=1&theme=dark&play=0")).toMatchObject({
      embed: true,
      theme: "dark",
      play: false,
    });
    expect(readAddress("#/cap?run=abc&embed=1&play=1")).toMatchObject({ run: "abc", play: true });
  });

  test("are read as they are written", () => {
    expect(readAddress(linkTo("cap", "xyz")).run).toBe("xyz");
    expect(readAddress(linkTo("cap", null)).lesson).toBe("cap");
  });

  test("of a lesson in scenes lead to a beat, or to its laboratory", () => {
    const scenes = { type: "scenes", lesson: "quorum" } as const;
    expect(placeOf(readAddress(linkTo("quorum", null)))).toEqual({ ...scenes, at: null });
    expect(placeOf(readAddress(linkToScene("quorum", "2.1")))).toEqual({ ...scenes, at: "2.1" });
    for (const hash of [linkToLaboratory("quorum"), linkTo("quorum", "xyz"), "#/quorum?seed=2"])
      expect(placeOf(readAddress(hash))).toEqual({ type: "lesson" });
    expect(wayToScenes("quorum", null)).toBe("#/quorum");
    const left = { ...scenes, at: "2.1" };
    expect(wayToScenes("quorum", left)).toBe("#/quorum?scene=2.1");
    // Its run played in another lesson's laboratory.
    expect(wayToScenes("cap", left)).toBe("#/quorum?scene=2.1");
  });

  test("of tours and challenges that are gone lead to the lesson's scenes", () => {
    for (const hash of ["#/quorum?tour=1", "#/quorum?run=xyz&challenge=merge"])
      expect(placeOf(readAddress(hash))).toEqual({ type: "scenes", lesson: "quorum", at: null });
  });

  test("lead to a page beside the laboratory", () => {
    const place = (hash: string) => placeOf(readAddress(hash));
    for (const hash of ["", "#/", "#"]) expect(place(hash)).toEqual({ type: "home" });
    expect(place("#/check")).toEqual({ type: "check" });
    expect(place("#/glossary")).toEqual({ type: "glossary", term: null });
    expect(place(linkToTerm("majority"))).toEqual({ type: "glossary", term: "majority" });
    expect(place(linkToSheet("cap"))).toEqual({ type: "sheet", lesson: "cap" });
    const reference = { type: "reference", lesson: "cap" };
    expect(place(linkToReference("cap"))).toEqual({ ...reference, section: null });
    expect(place(linkToReference("cap", "the-model"))).toEqual({
      ...reference,
      section: "the-model",
    });
    for (const hash of [
      "#/cap/laboratory",
      "#/cap?run=x",
      "#/?seed=7",
      "#/?run=x",
      "#/?embed=1",
      "#/cap/x",
    ])
      expect(place(hash), hash).toEqual({ type: "lesson" });
  });
});
