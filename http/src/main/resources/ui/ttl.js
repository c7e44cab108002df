/** Enters a TTL, in any form in which the console displays one. */

import { html, useLayoutEffect, useRef, useState } from "./vendor/htm-preact-standalone.js";
import { expire, InvalidInput } from "./api.js";
import { Failure, Field, Results, useRequest } from "./parts.js";
import { useUnsavedEdit } from "./route.js";

/** @type {Record<string, number>} */
const UNIT_MILLIS = { ms: 1, "": 1_000, s: 1_000, m: 60_000, min: 60_000, h: 3_600_000, d: 86_400_000 };
const MAX_DAYS = 36_525;

/**
 * @param {string} text
 * @returns {number | undefined} milliseconds, Infinity for none, or nothing if the text is blank
 * @throws {InvalidInput}
 */
export function parseTtl(text) {
  const typed = text.trim().toLowerCase();
  if (typed === "" || typed === "none") {
    return typed ? Infinity : undefined;
  }
  const [, number, unit] = /^(\d+(?:\.\d+)?)\s*(ms|s|min|m|h|d|)(?:\s+left)?$/.exec(typed) ?? [];
  const millis = Math.round(Number(number) * UNIT_MILLIS[unit]);
  if (!(millis >= 1 && millis <= MAX_DAYS * UNIT_MILLIS.d)) {
    throw new InvalidInput(`A TTL is none, or a number with the unit ms, s, min, h or d, from 1 ms to ${MAX_DAYS} d.`);
  }
  return millis;
}

/** @param {{ value: string, placeholder: string, onChange: (text: string) => void }} properties */
export function TtlField({ value, placeholder, onChange }) {
  return html`<${Field} label="TTL" hint="Such as 30s, 90min or 2h, or none">
    ${(/** @type {string} */ id) => html`<input id=${id} autocomplete="off" placeholder=${placeholder} value=${value}
      onInput=${(/** @type {{ target: HTMLInputElement }} */ { target }) => onChange(target.value)} />`}
  <//>`;
}

/**
 * Changes only the TTL, so it applies to a key of any type, and to whichever version is current.
 *
 * @param {{ db: number, name: import("./names.js").Key, onDone: (notice?: string) => void }} properties
 */
export function TtlEditor({ db, name, onDone }) {
  const [ttl, setTtl] = useState("");
  const [state, run] = useRequest();
  const form = useRef(null);
  useLayoutEffect(() => form.current.querySelector("input").focus(), []);
  useUnsavedEdit(ttl !== "");
  const submit = (/** @type {Event} */ event) => {
    event.preventDefault();
    run(async () => {
      const millis = parseTtl(ttl);
      onDone(millis === undefined ? "" : await expire(db, name, millis).then(() => "Saved."));
    });
  };
  return html`<form ref=${form} onSubmit=${submit}>
    <${TtlField} value=${ttl} placeholder="unchanged" onChange=${setTtl} />
    <p class="confirm">
      <button class="primary" disabled=${state.busy}>Save</button>
      <button type="button" onClick=${() => onDone()}>Cancel</button>
    </p>
    <${Results}>${state.problem && html`<${Failure} problem=${state.problem} />`}<//>
  </form>`;
}
