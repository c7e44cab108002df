/** The page of the lab: a lesson above, and below it the same run under two sets of rules. */

import { html, render, useMemo, useState } from "/ui/vendor/htm-preact-standalone.js";
import { availabilityAt } from "./availability.js";
import { Chapter, LeaveLesson, NewStop } from "./dialogs.js";
import { countUpTo, during, SECOND_PARTITION, seconds } from "./film.js";
import { Guide } from "./guide.js";
import { Menu, running } from "./menu.js";
import { ask, calm, Player } from "./player.js";
import { Legend, Stage } from "./stage.js";
import { TimeLine } from "./timeline.js";
import { breachAt, Evidence, lossAt, Verdict } from "./verdict.js";

const OWN_RUN = "clicks=0.write.w1";
const SPEEDS = [["Auto", 0], ["1/1000", 0.001], ["1/200", 0.005], ["1/100", 0.01], ["1/10", 0.1], ["Real", 1], ["10×", 10]];
const SENTENCES = 3;
const PARTITIONS = ["Partition of a", "Partition of z"];
const SIMPLE = "A simple store";

/** The rules whose absence the clicks of this page can show. A link may name any other plant. */
const RIVALS = {
  prototype: "Prototype",
  "commit-without-quorum": "Without a quorum",
  "acknowledge-before-sync": "Without waiting for fsync",
  "read-without-lease": "Without leases",
  "lease-longer-than-promised": "With overlong leases",
  "fence-with-too-few": "Without an election quorum",
  "old-disk-votes": "Trusting stale disks",
};

function App({ player }) {
  const [dialog, setDialog] = useState(null);
  const [front, setFront] = useState(0);
  const open = useMemo(() => (next) => {
    setDialog(next);
    player.set({ held: next !== null });
  }, []);
  const { run, pace } = player;
  const time = calm.matches && player.moves ? pace.marks[countUpTo(pace.marks, player.time) - 1].at : player.time;
  const titles = run?.beside === SECOND_PARTITION ? PARTITIONS : ["Quorate", run?.detail.revealedAt > 0 ? SIMPLE : (RIVALS[run?.beside] ?? run?.beside)];
  const isAlone = time < run?.detail.revealedAt;
  const inFront = isAlone ? 1 : front % run?.films.length;
  return html`
    ${useMemo(() => html`<${Header} player=${player} />`, [run, player.moves || player.time])}
    ${player.notice && html`<p class="banner" role="alert">${player.notice} ${!run && html`<a href="#">Open the first lesson</a>`}</p>`}
    <main aria-busy=${player.pending > 0} data-time=${time}>
      ${!run && !player.notice && html`<p class="muted">Running the simulation…</p>`}
      ${run && html`
        <${Guide} key=${player.lesson?.name} player=${player} />
        <${Controls} player=${player} />
        <${Legend} hidden=${run.detail.hidden} isAlone=${isAlone} hasTransactions=${run.beside === SECOND_PARTITION} />
        <div class="tabs">${run.films.map((film, side) => !isAlone && html`
          <button aria-pressed=${side === inFront} class=${breachAt(film, time) ? "wrong" : ""} onClick=${() => setFront(side)}>
            ${breachAt(film, time) ? "✗" : "✓"} ${titles[side]}
          </button>`)}
        </div>
        <div class="panes">${run.films.map((film, side) => (side > 0 || !isAlone) && html`
          <section class="card pane ${side === inFront ? "front" : ""}" aria-label=${titles[side]}>
            <${Pane} player=${player} film=${film} side=${side} time=${Math.min(time, film.end)} open=${open} />
          </section>`)}
        </div>`}
      ${useMemo(() => run && html`<${Particulars} player=${player} open=${open} />`, [run])}
    </main>
    ${dialog && html`<${dialog.kind} ...${dialog} player=${player} onClose=${() => open(null)} />`}
    ${!dialog && player.leaving && html`<${LeaveLesson} player=${player} />`}`;
}

function Header({ player }) {
  const [copied, setCopied] = useState(null);
  const button = (label, member) => html`<button onClick=${() => copy(member)} aria-live="polite">
    ${copied?.member === member && copied.url === player.url ? "Copied" : label}
  </button>`;
  const copy = async (member) => {
    try {
      await navigator.clipboard.writeText(player[member]);
      setCopied({ member, url: player.url });
    } catch {
      player.set({ notice: "This browser blocks clipboard access. Copy the link from the address bar." });
    }
  };
  const choose = ({ target }) => (location.hash = target.value);
  return html`<header>
    <img src="/ui/icon.svg" alt="" width="28" height="28" />
    <h1>Quorate lab</h1>
    <select aria-label="Lesson" value=${player.lesson ? `lesson=${player.lesson.name}` : ""} onChange=${choose}>
      ${!player.lesson && html`<option value="">${player.replays ? "A simulation run" : "Your own run"}</option>`}
      ${player.about.lessons.map(({ name, title }, n) => html`<option value="lesson=${name}">${n + 1}. ${title}</option>`)}
      ${!player.about.exported && html`<option value=${OWN_RUN}>A fresh cluster, no lesson</option>`}
    </select>
    ${player.run && button("Copy link", "url")}
    ${player.link.has("stop") && button("Copy from start", "startUrl")}
  </header>`;
}

function Controls({ player }) {
  const runs = player.playing && !player.stop;
  const state = player.pending > 0 ? "simulating…" : player.time >= player.pace.end ? "end of the run" : !player.playing ? "paused" : player.moves ? "" : "waiting for you";
  const there = () => running(player.run.films[0], player.time);
  return html`<div class="controls">
    ${useMemo(() => html`
      <button aria-label="Step back" title="Step back" onClick=${() => player.step(false)}>‹</button>
      <button class="play" onClick=${() => (runs ? player.set({ playing: false }) : player.play())}>${runs ? "Pause" : "Play"}</button>
      <button aria-label="Step forward" title="Step forward" onClick=${() => player.step(true)}>›</button>
      <select aria-label="Speed" onChange=${({ target }) => player.set({ speed: Number(target.value) })}>
        ${SPEEDS.map(([name, speed]) => html`<option value=${speed}>${name} speed</option>`)}
      </select>`, [runs])}
    <p class="clock"><b class="numbers">${seconds(player.time)}</b> <span class="muted">${state}</span></p>
    ${player.takesClicks && html`<div class="asks">
      <button onClick=${() => player.click(`write.${there()[0]}`)}>Write</button>
      <button title="Reads the key at every running worker" onClick=${() => player.click(...there().map((id) => `read.${id}`))}>Read all</button>
    </div>`}
  </div>`;
}

function Pane({ player, film, side, time, open }) {
  const onPick = useMemo(() => player.takesClicks && ((targets, event) => open({ kind: Menu, targets, near: event.currentTarget })), [film]);
  const said = countUpTo(film.remarks, time);
  const hurries = player.moves && (player.speed || player.pace.timeOf(player.pace.positionOf(time) + 1) - time) > 0.05;
  const availability = availabilityAt(film, time);
  const judged = [film, availability.join(), lossAt(film, time), countUpTo(film.calls, time), during(film.calls, time).length, breachAt(film, time), time === film.end];
  return html`
    ${useMemo(() => html`<${Title} player=${player} side=${side} />`, [film])}
    ${useMemo(() => html`<${Verdict} film=${film} time=${time} replays=${player.replays} availability=${availability} />`, judged)}
    <${Stage} film=${film} time=${time} hurries=${hurries} showsLinks=${!player.replays} onPick=${onPick} />
    ${useMemo(() => html`<ol class="sentences" aria-live=${player.moves ? "off" : "polite"}>
      ${film.remarks.slice(Math.max(0, said - SENTENCES), said).map((remark) => html`<li key=${remark} class=${remark.topic}>
        ${remark.text} ${remark.rule && html`<button class="quiet" onClick=${() => open({ kind: Chapter, rule: remark.rule })}>Rule: ${remark.rule}</button>`}
      </li>`)}
    </ol>`, [film, said, player.moves])}
    <${TimeLine} player=${player} film=${film} time=${time} />
    ${useMemo(() => html`<${Evidence} film=${film} time=${time} />`, judged)}`;
}

function Title({ player, side }) {
  const { beside } = player.run;
  const wrong = player.about.plants[beside];
  if (beside === SECOND_PARTITION) {
    const hint = side === 0 ? "Its leader coordinates the transactions" : "The same four workers, with a second log";
    return html`<div class="title"><h2>${PARTITIONS[side]}</h2><p class="hint">${hint}</p></div>`;
  }
  if (side === 0) {
    return html`<div class="title"><h2>Quorate</h2><p class="hint">The production code, on simulated machines</p></div>`;
  }
  if (player.run.detail.revealedAt > 0) {
    return html`<div class="title"><h2>${SIMPLE}</h2><p class="hint">Each machine answers from its own disk</p></div>`;
  }
  const choose = ({ target }) => {
    const chosen = target.value;
    target.value = beside;
    player.depart(() => player.vary("beside", chosen));
  };
  return html`<div class="title">
    <select aria-label="Store to compare with" value=${beside} disabled=${!player.takesClicks} onChange=${choose}>
      ${Object.entries({ ...RIVALS, [beside]: RIVALS[beside] ?? beside }).map(([name, title]) => html`<option value=${name}>${title}</option>`)}
    </select>
    <p class="hint">${wrong ? `Quorate, but ${wrong}` : "A simpler store: no leader, no terms, no log"}</p>
  </div>`;
}

function Particulars({ player, open }) {
  const field = (label, name, value) => html`<label>${label} <input inputmode="numeric" value=${value} onChange=${({ target }) => player.vary(name, target.value.trim())} /></label>`;
  return html`<div class="particulars">
    ${player.replays ? field("Partition", "partition", player.link.get("partition") ?? 0) : player.takesClicks && html`
      <button onClick=${() => open({ kind: NewStop })}>Add a stop here…</button>
      ${field("Seed", "seed", player.run.seed)}`}
    <p class="hint">Build ${player.about.build}, traces <code class="traces">${player.run.films.map((film) => film.trace).join(" ")}</code></p>
  </div>`;
}

const player = new Player(await (await ask("/lab/api/about")).json());
player.onChange = () => render(html`<${App} player=${player} />`, document.getElementById("app"));
addEventListener("hashchange", ({ newURL }) => player.open(new URL(newURL).hash.slice(1)));
addEventListener("resize", player.onChange);
matchMedia("(prefers-color-scheme: dark)").addEventListener("change", player.onChange);
player.open(location.hash.slice(1));
