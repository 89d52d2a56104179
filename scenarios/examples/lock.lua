local holders, tokens = 0, 0  -- All clients share these variables.

function step(client)
  tokens = tokens + 1
  local token = client .. ":" .. tokens
  local reply = call("SET", "lock", token, "NX")
  sometimes("the lock is busy", reply == false)
  if reply == false then return end
  if reply then
    holders = holders + 1
    always("the lock has one holder", holders == 1, holders .. " holders")
    sleep(math.random(50))
    holders = holders - 1
  end
  -- A SET without an answer may have taken the lock too.
  while not call("DELIFEQ", "lock", token) do sleep(10) end
end
