/** Counts the keys with a prefix, and deletes them once the user has seen the count. */

import { html, useEffect, useRef, useState } from "./vendor/htm-preact-standalone.js";
import { count, Problem, removeSome } from "./api.js";
import { counted } from "./format.js";
import { KeyName } from "./names.js";
import { Failure, Results, useRequest } from "./parts.js";
import { useGuard } from "./route.js";

/** @param {{ db: number, prefix: import("./names.js").Key, mayDelete: boolean, disabled: boolean, onChanged: () => void }} properties */
export function PrefixActions({ db, prefix, mayDelete, disabled, onChanged }) {
  const [state, run] = useRequest();
  const [deleted, setDeleted] = useState(/** @type {number | null} */ (null));
  const stopped = useRef(false);
  useEffect(() => () => (stopped.current = true), []);
  useGuard(state.busy && deleted !== null, "Stop deleting the keys with this prefix?", ["db", "prefix", "prefixBase64", "worker"]);

  const countKeys = (/** @type {boolean} */ toDelete) => {
    setDeleted(null);
    run(async () => ({ keys: await count(db, prefix), toDelete }));
  };
  const deleteKeys = () => run(async () => {
    stopped.current = false;
    setDeleted(0);
    try {
      let cursor;
      do {
        const page = await removeSome(db, prefix, cursor);
        setDeleted((/** @type {number} */ before) => before + page.deleted);
        if (page.detail) {
          throw new Problem(0, { title: "The deletion is incomplete", detail: page.detail, outcome: page.unknown > 0 ? "unknown" : "not_applied" });
        }
        cursor = page.cursor;
      } while (cursor && !stopped.current);
      return { isComplete: !cursor };
    } finally {
      onChanged();
    }
  });
  const { keys, toDelete, isComplete } = state.value ?? {};
  return html`<fieldset class="prefix-actions" disabled=${disabled}>
    <p class="confirm">
      <button type="button" disabled=${state.busy} onClick=${() => countKeys(false)}>Count all</button>
      ${mayDelete && html`<button type="button" class="quiet" disabled=${state.busy} onClick=${() => countKeys(true)}>Delete prefix…</button>`}
    </p>
    <${Results}>
      ${state.busy && deleted === null && html`<p class="hint">Counting…</p>`}
      ${keys !== undefined && html`<p class="confirm">
        <span>${counted(keys, "key")} ${prefix && html`with the prefix <code><${KeyName} name=${prefix} /></code> `}in database ${db}.</span>
        ${toDelete && keys > 0 && html`
          <button type="button" class="danger" onClick=${deleteKeys}>Delete ${counted(keys, "key")}</button>
          <button type="button" onClick=${() => run(async () => null)}>Cancel</button>
          <span class="hint">Keys that are written meanwhile are deleted too.</span>`}
      </p>`}
      ${deleted !== null && html`<p class="confirm">
        ${state.busy ? "Deleting:" : isComplete ? "Done:" : "Stopped early:"} ${counted(deleted, "key")} deleted.
        ${state.busy && html`<button type="button" onClick=${() => (stopped.current = true)}>Stop</button>`}
      </p>`}
      ${state.problem && html`<${Failure} problem=${state.problem} />`}
    <//>
  </fieldset>`;
}
