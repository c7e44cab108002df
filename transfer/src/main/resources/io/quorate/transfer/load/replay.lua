-- Precedes a script that Redis 6.2 or earlier has logged instead of its effects. It postpones expiry times as
-- PostponedExpiry does, sorts the replies that those releases sort, and renumbers the databases that SWAPDB exchanges.
local redis, replayLogged = (function(real)
  local delay, far = 500000000000000, 4000000000000000
  local units = {
    EX = 1000, EXAT = 1000, EXPIRE = 1000, EXPIREAT = 1000, SETEX = 1000,
    PX = 1, PXAT = 1, PEXPIRE = 1, PEXPIREAT = 1, PSETEX = 1, RESTORE = 1,
  }
  local options = {SET = 4, GETEX = 3}
  local sorted = {HKEYS = true, HVALS = true, KEYS = true, SDIFF = true, SINTER = true, SMEMBERS = true, SUNION = true}
  local databaseAt = {SELECT = 2, MOVE = 3}
  local databases

  -- Commands other than EXPIRE and its variants reject a time that is not positive, or take it for none.
  local function postpone(words, at, name)
    local time = units[name] and string.find(tostring(words[at]), '^%-?[%d.e+]+$') and tonumber(words[at])
    if time and time % 1 == 0 and (time > 0 or string.find(name, 'EXPIRE')) and time * units[name] < far - 2 * delay then
      words[at] = string.format('%.0f', math.max(time, 0) + delay / units[name])
    end
  end

  -- An error that Redis would not have returned. During a load, the server itself fails a script that meets a limit.
  local failure
  local function isForeign(message)
    return string.find(message, 'Unknown Redis command') or string.find(message, 'not allowed from script')
  end

  local function pcallPostponed(...)
    local words = {...}
    local name = string.upper(tostring(words[1]))
    postpone(words, 3, name)
    for at = options[name] or #words, #words - 1 do
      postpone(words, at + 1, string.upper(tostring(words[at])))
    end
    for at = 2, #words do
      if at == databaseAt[name] or (name == 'COPY' and at > 4 and string.upper(tostring(words[at - 1])) == 'DB') then
        words[at] = databases[tonumber(words[at])] or words[at]
      end
    end
    local reply = real.pcall(unpack(words))
    if type(reply) == 'table' and reply.err then
      failure = failure or (isForeign(reply.err) and 'ERR its script cannot call ' .. name .. ' here')
    elseif sorted[name] and type(reply) == 'table' then
      table.sort(reply)
    end
    return reply
  end

  local function callPostponed(...)
    local reply = pcallPostponed(...)
    if type(reply) == 'table' and reply.err then error(reply) end
    return reply
  end

  -- Redis also logs a script that fails after its first write, and ignores the same failure when it loads.
  return setmetatable({call = callPostponed, pcall = pcallPostponed}, {__index = real}), function(swapped, script)
    databases = swapped
    math.randomseed(0)
    pcall(script)
    return failure and {err = failure}
  end
end)(redis)
