// Argument: a Redis URL. Tests the repositories of Redis OM, on hashes and on JSON documents.
const assert = require("node:assert/strict");
const { after, before, test } = require("node:test");
const { createClient } = require("redis");
const { EntityId, Repository, Schema } = require("redis-om");
const { until } = require("./support.cjs");

const redis = createClient({ url: process.argv[2] });
before(() => redis.connect());
after(() => redis.quit());

const FIELDS = {
  artist: { type: "string" },
  code: { type: "string", caseSensitive: true },
  title: { type: "text", sortable: true },
  year: { type: "number", sortable: true },
  isLive: { type: "boolean" },
  genres: { type: "string[]" },
  released: { type: "date", sortable: true },
  studio: { type: "point" },
};

const ALBUMS = [
  ["a", "The Owls", "x-1", "Running with wolves", 1984, true, ["rock", "hip hop"], 13.4, 52.52],
  ["b", "The Owls", "X-1", "Wolves run at night", 1999, false, ["rock"], 13.06, 52.4],
  ["c", "Mr. O'Neil & Co", "y", "Night music", 2005, false, ["jazz", "r&b"], 2.35, 48.86],
  ["d", "Zoë", "z", "Butterfly", 2020, true, ["folk"], -74, 40.71],
].map(([id, artist, code, title, year, isLive, genres, longitude, latitude]) => [
  id,
  { artist, code, title, year, isLive, genres, released: new Date(`${year}-06-01`), studio: { longitude, latitude } },
]);

/** Each query, and the IDs that it finds. */
const QUERIES = [
  [(all) => all, "abcd"],
  [(all) => all.where("artist").equals("the owls"), "ab"],
  [(all) => all.where("artist").equals("Mr. O'Neil & Co"), "c"],
  [(all) => all.where("artist").equals("Zoë"), "d"],
  [(all) => all.where("artist").equals("Mr*"), "c"],
  [(all) => all.where("artist").does.not.equal("The Owls"), "cd"],
  [(all) => all.where("code").equals("X-1"), "b"],
  [(all) => all.where("year").equals(1999), "b"],
  [(all) => all.where("year").gt(1999), "cd"],
  [(all) => all.where("year").gte(1999), "bcd"],
  [(all) => all.where("year").lt(1999), "a"],
  [(all) => all.where("year").lte(1999), "ab"],
  [(all) => all.where("year").is.not.between(1999, 2005), "ad"],
  [(all) => all.where("isLive").is.true(), "ad"],
  [(all) => all.where("isLive").is.false(), "bc"],
  [(all) => all.where("genres").contains("hip hop"), "a"],
  [(all) => all.where("genres").containsOneOf("r&b", "folk"), "cd"],
  [(all) => all.where("genres").does.not.contain("rock"), "cd"],
  [(all) => all.where("released").on("2005-06-01"), "c"],
  [(all) => all.where("released").before("1999-06-01"), "a"],
  [(all) => all.where("released").onOrAfter("2005-06-01"), "cd"],
  [(all) => all.where("title").matches("runs"), "ab"],
  [(all) => all.where("title").matches("night wolves"), "b"],
  [(all) => all.where("title").matches("butter*"), "d"],
  [(all) => all.where("title").does.not.match("night"), "ad"],
  [(all) => all.where("title").matchesExactly("night music"), "c"],
  [(all) => all.where("title").matchesExactly("music night"), ""],
  [(all) => all.where("title").matches("buterfly", { fuzzyMatching: true }), "d"],
  [(all) => all.where("title").matches("muzik", { fuzzyMatching: true, levenshteinDistance: 2 }), "c"],
  [(all) => all.where("studio").inRadius((circle) => circle.origin(13.4, 52.5).radius(50).kilometers), "ab"],
  [(all) => all.where("studio").not.inRadius((circle) => circle.origin(13.4, 52.5).radius(5).miles), "bcd"],
  [(all) => all.where("genres").contains("rock").and("isLive").true().or("year").gt(2010), "ad"],
  [(all) => all.where("isLive").false().and((any) => any.where("year").lt(1990).or("title").matches("music")), "c"],
];

async function open(context, dataStructure, fields) {
  const repository = new Repository(new Schema(dataStructure, fields, { dataStructure }), redis);
  await repository.createIndex();
  context.after(() => redis.flushDb());
  for (const [id, album] of ALBUMS) await repository.save(id, album);
  return repository;
}

const ids = (entities) => entities.map((entity) => entity[EntityId]).join("");
const find = async (search) => (await search.return.allIds()).sort().join("");

for (const dataStructure of ["HASH", "JSON"]) {
  test(`${dataStructure}: each kind of where clause finds and counts its entities`, async (context) => {
    const albums = await open(context, dataStructure, FIELDS);
    for (const [query, expected] of QUERIES) {
      const search = query(albums.search());
      const found = [await find(search), await search.count()];
      assert.deepEqual(found, [expected, expected.length], `${search.query} found ${found}`);
    }
    assert.equal(await find(albums.searchRaw("@year:[1990 +inf] -@genres:{jazz}")), "bd");
    assert.deepEqual(await albums.search().where("code").equals("y").return.all(), [await albums.fetch("c")]);
  });

  test(`${dataStructure}: results are sorted and paged`, async (context) => {
    const albums = await open(context, dataStructure, FIELDS);
    assert.equal(ids(await albums.search().sortAscending("title").return.all({ pageSize: 3 })), "dcab");
    assert.equal(ids(await albums.search().sortDescending("year").return.page(1, 2)), "cb");
    assert.equal(await albums.search().return.minId("released"), "a");
    assert.equal(await albums.search().where("isLive").false().return.maxKey("year"), `${dataStructure}:c`);
  });

  test(`${dataStructure}: searches follow changes of the entities and of the schema`, async (context) => {
    const albums = await open(context, dataStructure, { ...FIELDS, code: { type: "string" } });
    await albums.save({ ...(await albums.fetch("a")), year: 2021 });
    await albums.remove("d");
    await albums.expire("c", 0);
    assert.equal(await find(albums.search().where("year").gt(2000)), "a");
    assert.equal(await find(albums.search().where("code").equals("X-1")), "ab");

    const changed = new Repository(new Schema(dataStructure, FIELDS, { dataStructure }), redis);
    await changed.createIndex();
    await until(async () => {
      const info = await redis.sendCommand(["FT.INFO", `${dataStructure}:index`]);
      return info[info.indexOf("indexing") + 1] === 0;
    });
    assert.equal(await find(changed.search().where("code").equals("X-1")), "b");
    await changed.dropIndex();
    assert.deepEqual(await redis.ft._list(), []);
  });
}

test("JSON: nested fields and arrays of numbers are searched", async (context) => {
  const fields = { city: { type: "string", path: "$.venue.city" }, ratings: { type: "number[]" } };
  const concerts = await open(context, "JSON", fields);
  await concerts.save("e", { venue: { city: "Oslo" }, ratings: [1, 5] });
  await concerts.save("f", { venue: { city: "Rome" }, ratings: [3] });
  assert.equal(await find(concerts.search().where("city").equals("Rome")), "f");
  assert.equal(await find(concerts.search().where("ratings").between(4, 6)), "e");
});
