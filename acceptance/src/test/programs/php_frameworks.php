<?php
// Laravel's cache and queue, and Symfony's cache with tags. Argument: a Redis URL.

require 'Illuminate/Cache/autoload.php';
require 'Illuminate/Queue/autoload.php';
require 'Illuminate/Redis/autoload.php';
require 'Symfony/Component/Cache/autoload.php';

use Illuminate\Cache\RedisStore;
use Illuminate\Cache\Repository;
use Illuminate\Container\Container;
use Illuminate\Queue\RedisQueue;
use Illuminate\Redis\RedisManager;
use Symfony\Component\Cache\Adapter\RedisAdapter;
use Symfony\Component\Cache\Adapter\RedisTagAwareAdapter;

function expect(mixed $expected, mixed $actual): void
{
    if ($actual !== $expected) {
        throw new RuntimeException('Expected ' . json_encode($expected) . ', but got ' . json_encode($actual));
    }
}

$container = new Container();
$server = ['host' => parse_url($argv[1], PHP_URL_HOST), 'port' => parse_url($argv[1], PHP_URL_PORT)];
$redis = new RedisManager($container, 'phpredis', ['default' => $server + ['database' => 0], 'cache' => $server + ['database' => 1]]);

$queue = new RedisQueue($redis);
$queue->setContainer($container);
$queue->push('Mail', ['to' => 'a']);
$queue->later(-1, 'Mail', ['to' => 'b']);

$cache = new Repository(new RedisStore($redis, 'laravel', 'cache'));
$cache->putMany(['a' => 'one', 'b' => 'two'], 600);
expect(['a' => 'one', 'b' => 'two'], $cache->many(['a', 'b']));
expect(false, $cache->add('a', 'other', 600));
expect('held', $cache->lock('report', 10)->get(fn () => 'held'));
$cache->tags(['people'])->put('c', 'three', 600);
expect('three', $cache->tags(['people'])->get('c'));
$cache->tags(['people'])->flush();
expect(null, $cache->tags(['people'])->get('c'));
$cache->flush();
expect(null, $cache->get('a'));

expect(2, $queue->size());
$queue->pop()->release(0);
$done = [];
while ($job = $queue->pop()) {
    $done[$job->payload()['data']['to']] = $job->attempts();
    $job->delete();
}
expect(['b' => 1, 'a' => 2], $done);
expect(0, $queue->size());

$pool = new RedisTagAwareAdapter(RedisAdapter::createConnection($argv[1]));
$keys = array_map(fn ($number) => "item$number", range(0, 99));
$hits = fn () => count(array_filter($keys, $pool->hasItem(...)));
foreach ($keys as $number => $key) {
    $pool->saveDeferred($pool->getItem($key)->set($number)->tag($number % 2 ? 'odd' : 'even'));
}
expect(true, $pool->commit());
expect(100, $hits());
expect(true, $pool->invalidateTags(['odd']));
expect(50, $hits());
expect(true, $pool->deleteItem('item0'));
expect(49, $hits());
expect(true, $pool->clear());
expect(0, $hits());
