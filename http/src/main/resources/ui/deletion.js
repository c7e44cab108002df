/** Deletes the revision of a key that the user has seen. If the key has changed, the user may delete it regardless. */

import { html, useState } from "./vendor/htm-preact-standalone.js";
import { CONDITION_FAILED, remove } from "./api.js";
import { Failure, Results, useRequest } from "./parts.js";

/** @param {{ db: number, name: import("./names.js").Key, revision: string, worker?: string, onDone: (notice?: string) => void }} properties */
export function Deletion({ db, name, revision, worker, onDone }) {
  const [isForced, setForced] = useState(false);
  const [state, run] = useRequest();
  const confirm = () => run(async () => {
    try {
      onDone((await remove(db, name, worker, isForced ? undefined : revision)) ? "Deleted." : "The key was already gone.");
    } catch (problem) {
      if (/** @type {import("./api.js").Problem} */ (problem).status !== CONDITION_FAILED) {
        throw problem;
      }
      setForced(true);
    }
  });
  return html`
    ${isForced && html`<p class="notice warn" role="alert"><b>Not deleted.</b> The key has changed since revision <code>${revision}</code> was shown.</p>`}
    <p class="confirm">
      <span>${isForced ? "Delete it, whatever it holds now?" : html`Delete revision <code>${revision}</code> of this key in database ${db}?`}</span>
      <button type="button" class="danger" disabled=${state.busy} onClick=${confirm}>${isForced ? "Delete anyway" : "Delete"}</button>
      <button type="button" onClick=${() => onDone()}>Cancel</button>
    </p>
    <${Results}>${state.problem && html`<${Failure} problem=${state.problem} />`}<//>`;
}
