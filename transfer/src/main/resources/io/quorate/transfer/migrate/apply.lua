-- Applies operations to one partition, and stores the position of the last one that succeeded.
-- KEYS: the positions, the stale keys, and the keys with a stale TTL.
-- ARGV: the owner, the shard, and then the operations; see Operation.
-- Returns the numbers of stale keys and TTLs, of applied operations and of evictions, and any error; or nil to another owner.
local positions, stale, staleTtls, call, args = KEYS[1], KEYS[2], KEYS[3], redis.call, ARGV
local owner, evictions = unpack(call('HMGET', positions, 'owner', 'evictions'))
if owner ~= args[1] then return nil end
evictions = tonumber(evictions) or 0
local staleCount, ttlCount, applied, position = call('SCARD', stale), call('SCARD', staleTtls), 0, nil

local function isUnreliable(keys, required, written, fields, command)
  if staleCount > 0 then
    for i = keys, required - 1 do
      if call('SISMEMBER', stale, args[i]) == 1 then return true end
    end
  end
  for i = required, (evictions > 0 and fields or written) - 1 do
    if call('EXISTS', args[i]) == 0 then return true end
  end
  for i = fields, command - 1 do
    if call('HEXISTS', args[keys], args[i]) == 0 then return true end
  end
  return false
end

local succeeded, failure = pcall(function()
  local at = 3
  while args[at] do
    local mode, keys = args[at], at + 7
    local required = keys + args[at + 2]
    local written = required + args[at + 3]
    local fields = written + args[at + 4]
    local command = fields + args[at + 5]
    local following = command + args[at + 6]
    local isUpdate = mode == 'UPDATE' or mode == 'REPLACE_TTL'
    if mode == 'INVALIDATE' or (isUpdate and isUnreliable(keys, required, written, fields, command)) then
      staleCount = staleCount + call('SADD', stale, unpack(args, keys, required - 1))
    elseif mode == 'INVALIDATE_TTL' then
      ttlCount = ttlCount + call('SADD', staleTtls, args[keys])
    elseif mode ~= 'EXTEND' or call('EXISTS', args[keys]) == 1 then
      call(unpack(args, command, following - 1))
      if mode == 'REPLACE' and staleCount > 0 then staleCount = staleCount - call('SREM', stale, args[keys]) end
      if ttlCount > 0 then
        if mode == 'REPLACE' or mode == 'REPLACE_TTL' then
          ttlCount = ttlCount - call('SREM', staleTtls, args[keys])
        elseif required - keys == 2 and call('SISMEMBER', staleTtls, args[keys]) == 1 then
          -- RENAME passes a TTL on to its second key.
          ttlCount = ttlCount + call('SADD', staleTtls, args[keys + 1])
        end
      end
    end
    if args[at + 1] ~= '' then position = args[at + 1] end
    applied, at = applied + 1, following
  end
end)

if position then call('HSET', positions, args[2], position) end
if succeeded then return { staleCount + ttlCount, applied, evictions } end
return { staleCount + ttlCount, applied, evictions, type(failure) == 'table' and failure.err or tostring(failure) }
