/** What can be done to a worker, a line, the controller or the client as things stand. */

import { html } from "/ui/vendor/htm-preact-standalone.js";
import { Dialog } from "./dialogs.js";
import { CLIENT, CONTROLLER, nameOf, sceneAt, SECOND_PARTITION } from "./film.js";

/** The workers that a client would turn to; all of them if none runs. */
export function running(film, time) {
  const all = Object.keys(film.workers);
  const up = all.filter((id) => sceneAt(film.workers[id], time).state === "up");
  return up.length > 0 ? up : all;
}

export function Menu({ player, targets, near, onClose }) {
  return html`<${Dialog} title=${targets.map(nameOf).join(" – ")} near=${near} onClose=${onClose}>
    ${groupsOf(player, ...targets).map((group) => html`<div class="group">
      ${group.filter(Boolean).map(([label, action]) => html`<button value=${action} onClick=${() => player.click(action)}>${label}</button>`)}
    </div>`)}
  <//>`;
}

function groupsOf({ run, time, clicks }, id, other) {
  const [film] = run.films;
  const { cut, slow, up } = sceneAt(film.cluster, time);
  const troubled = [...cut, ...slow].some((line) => line.includes(id) && line.includes(other ?? id));
  const of = (worker, group) => group.map((item) => item && [item[0], `${item[1]}.${worker}`]);
  const hasZ = run.beside === SECOND_PARTITION;
  if (other) {
    const oneWay = (from, to) => [`Cut ${nameOf(from)} → ${nameOf(to)}`, `cut-one-way.${from}.${to}`];
    return [of(`${id}.${other}`, [troubled && ["Repair", "mend"], ["Cut both ways", "cut"], ["Slow down", "slow"]]), [oneWay(id, other), oneWay(other, id)]];
  }
  if (id === CLIENT) {
    const byItself = clicks.findLast((click) => click.includes(".by-"))?.endsWith("itself");
    return [
      of(running(film, time)[0], [["Write", "write"], ["Read", "read"], hasZ && ["Read z", "read-z"], ["Add 100", "add"], ["Watch", "watch"]]),
      [byItself ? ["Stop writing and reading", "by-hand"] : ["Keep writing and reading", "by-itself"]],
    ];
  }
  const lines = [["Cut all links", "isolate"], troubled && ["Repair all links", "reconnect"]];
  if (id === CONTROLLER) {
    return [of(id, [up ? ["Kill", "kill"] : ["Start", "start"]]), of(id, lines)];
  }
  const { state, diskFull, diskSlow } = sceneAt(film.workers[id], time);
  const hasBackup = clicks.findLast((click) => new RegExp(`(copy|old|lose)-disk.${id}`).test(click))?.includes("copy");
  return [
    state === "down" ? [["Start", "start"]] : [["Kill", "kill"], ["Cut the power", "power-off"], state === "paused" ? ["Resume", "resume"] : ["Pause", "pause"], ["Restart", "restart"]],
    [
      ["Lose the disk", "lose-disk"],
      !diskFull && ["Fill the disk", "full-disk"],
      !diskSlow && ["Slow the disk", "slow-disk"],
      (diskFull || diskSlow) && ["Repair the disk", "mend-disk"],
      hasBackup ? ["Restore backup", "old-disk"] : ["Back up the disk", "copy-disk"],
    ],
    lines,
    [["Write here", "write"], ["Read here", "read"], hasZ && ["Read z here", "read-z"], ["Add 100 here", "add"], ["Watch here", "watch"]],
  ].map((group) => of(id, group));
}
