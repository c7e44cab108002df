/** Writes a key. */

import { html, useState } from "./vendor/htm-preact-standalone.js";
import * as api from "./api.js";
import { fromInput, KeyName, keyOf } from "./names.js";
import { Card, duration, Facts, Failure, Field, Results, TimeLeft, useRequest, WorkerChoice } from "./parts.js";
import { useGuard } from "./route.js";
import { Timeline } from "./timeline.js";

const MAX_ATTEMPTS = 3;

/** Replaces only the value: the key keeps its TTL and content type. The last attempt has no condition, because a key may keep changing. */
async function replaceValue(db, key, value, worker, explain) {
  for (let attempt = 1; ; attempt++) {
    const replaces = await api.readIfPresent(db, key, worker);
    if (replaces?.collection) {
      throw new api.InvalidInput(`This key holds a ${api.previewOf(replaces)}. Delete it first.`);
    }
    try {
      const options = { replaces, isForced: attempt === MAX_ATTEMPTS, contentType: replaces?.contentType, worker, explain };
      return { ...(await api.write(db, key, value, options)), db, kept: replaces, typed: value };
    } catch (problem) {
      if (problem.status !== api.CONDITION_FAILED || attempt === MAX_ATTEMPTS) {
        throw problem;
      }
    }
  }
}

export function WriteKey({ db, workers, prefix, onWritten }) {
  const [key, setKey] = useState("");
  const [value, setValue] = useState("");
  const [worker, setWorker] = useState("");
  const [explain, setExplain] = useState(false);
  const [state, run] = useRequest();
  useGuard(value !== "" && value !== state.value?.typed, "Discard the value that you have not written?", []);

  const submit = (event) => {
    event.preventDefault();
    run(async () => {
      const written = await replaceValue(db, fromInput(key), value, worker, explain);
      onWritten(fromInput(key));
      return written;
    });
  };

  return html`<${Card} title="Write a key" name="write" aside=${html`<p class="hint">In database ${db}</p>`}>
    <form onSubmit=${submit}>
      <${Field} label="Key">
        ${(id) => html`<input id=${id} class="mono" required autocomplete="off" placeholder="${prefix}demo-key"
          value=${key} onInput=${(event) => setKey(event.target.value)} />`}
      <//>
      <${Field} label="Value">
        ${(id) => html`<textarea id=${id} class="mono" rows="2" placeholder="demo-value"
          value=${value} onInput=${(event) => setValue(event.target.value)}></textarea>`}
      <//>
      <div class="row">
        <${Field} label="Through worker">
          ${(id) => html`<${WorkerChoice} id=${id} workers=${workers} value=${worker} onChange=${setWorker} any="any" />`}
        <//>
        <button class="primary" disabled=${state.busy}>${state.busy ? "Writing…" : "Write"}</button>
      </div>
      <label class="check">
        <input type="checkbox" checked=${explain} onChange=${(event) => setExplain(event.target.checked)} />
        Show replication timeline
      </label>
    </form>
    <${Results}>
      ${state.problem && html`<${Failure} problem=${state.problem} />`}
      ${state.value && html`<${Written} written=${state.value} />`}
    <//>
  <//>`;
}

function Written({ written }) {
  return html`<div class="result good">
    <p class="result-title">
      <span class="mark" aria-hidden="true">✓</span>${written.created ? "Created" : "Replaced"}${" "}<code><${KeyName} name=${keyOf(written)} /></code>
    </p>
    <${Facts}
      facts=${[
        ["Database", written.db],
        ["Durable on", `${written.acks} of ${written.replicas} replicas (quorum ${written.quorum})${written.acks < written.quorum ? " so far; the database is relaxed" : ""}`],
        ["Revision", html`<code>${written.revision}</code>`],
        ["TTL kept", written.kept?.expiresAt && html`<${TimeLeft} until=${written.kept.expiresAt} />`],
        ["Content type kept", written.kept?.contentType],
        ["Sent to", written.asked],
        ["Latency", duration(written.millis)],
      ]}
    />
    ${written.explanation && html`<${Timeline} explanation=${written.explanation} />`}
  </div>`;
}
