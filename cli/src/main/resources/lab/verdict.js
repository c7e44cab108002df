/** What the checker says of the answers so far, and the calls that show it. */

import { html } from "/ui/vendor/htm-preact-standalone.js";

const CALLS_SHOWN = 5;

export const breachAt = ({ verdict }, time) => (verdict.breach?.at <= time ? verdict.breach : null);

export const lossAt = ({ remarks }, time) => remarks.findLast(({ topic, at }) => topic === "loss" && at <= time);

export function Verdict({ film, time, replays, availability }) {
  const loss = lossAt(film, time);
  const breach = breachAt(film, time);
  const answers = film.calls.filter((call) => call.until <= time).length;
  const [tone, title, words] =
    breach ? ["bad", replays ? "✗ Invariant violated:" : "✗ Wrong result:", breach.words] :
    loss ? ["bad", "Data lost:", loss.text] :
    film.halted && time === film.end ? ["warn", "Stopped.", "The reason is below the timeline."] :
    film.verdict.undecided ? ["warn", "Undecided.", "The checker gave up: too many calls overlap."] :
    replays ? ["good", "✓ All invariants hold so far.", ""] :
    ["good", "✓ All results are correct.", `${answers} ${answers === 1 ? "call" : "calls"} checked.`];
  return html`<div class="verdicts">
    <p class="verdict ${tone}"><span><b role="status">${title}</b> ${words}</span></p>
    <p class="availability ${availability[0]}"><span><b>${availability[1]}</b> ${availability[2]}</span></p>
  </div>`;
}

export function Evidence({ film, time }) {
  const breach = breachAt(film, time);
  const { order } = film.verdict;
  const fitting = breach?.before ?? order.slice(0, order.findLastIndex((n) => film.calls[n].until <= time && film.calls[n].answer.kind === "done") + 1);
  const earlier = fitting.slice(0, -CALLS_SHOWN);
  const shown = [...fitting.slice(-CALLS_SHOWN), ...(breach?.stuck ?? [])];
  return html`<div class="evidence">
    ${film.halted && time === film.end && html`<pre class="value" tabindex="0">${film.halted}</pre>`}
    ${shown.length > 0 && html`
      <p class="hint">
        ${breach ? html`<b>Not linearizable.</b> Each call must take effect at one instant (●) within its bar. No choice of instants explains the one marked ✗.`
          : html`<b>Linearizable.</b> If each call took effect at its ●, a single machine would have returned the same results.`}
      </p>
      ${earlier.length > 0 && html`<details class="hint">
        <summary>${earlier.length} earlier in the order</summary>${earlier.map((n) => wordsOf(film.calls[n], time)).join("; ")}
      </details>`}
      <${Calls} calls=${shown.map((n) => film.calls[n])} fitting=${Math.min(fitting.length, CALLS_SHOWN)} time=${time} />`}
  </div>`;
}

const wordsOf = (call, time) => `${call.text} at ${call.worker} → ${call.until <= time ? call.answer.text : "…"}`;

/** Only the order of starts and ends matters, so they are spaced evenly. A write of unknown fate has no end. */
function Calls({ calls, fitting, time }) {
  const endOf = (call) => (call.until <= time && call.answer.kind === "done" ? call.until : Infinity);
  const moments = [...new Set(calls.flatMap((call) => [call.at, endOf(call)]))].sort((one, other) => one - other);
  const percent = (rank) => `${(100 * rank) / (moments.length - 1)}%`;
  let latest = 0;
  return html`<ol class="calls">${calls.map((call, n) => {
    const [start, end] = [call.at, endOf(call)].map((moment) => moments.indexOf(moment));
    latest = Math.max(latest, start);
    return html`<li class=${n < fitting ? "" : "stuck"}>
      <span>${n < fitting ? "" : "✗ "}${wordsOf(call, time)}</span>
      <span class="track" aria-hidden="true">
        <i class=${endOf(call) === Infinity ? "open" : ""} style=${{ left: percent(start), width: percent(end - start) }}></i>
        ${n < fitting && html`<b style=${{ left: percent(latest + (n + 1) / (calls.length + 1)) }}></b>`}
      </span>
    </li>`;
  })}</ol>`;
}
