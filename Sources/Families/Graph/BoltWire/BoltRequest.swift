/// The tags of a Bolt client's messages.
enum BoltRequest: UInt8 {
  case hello = 0x01
  case goodbye = 0x02
  case reset = 0x0F
  case run = 0x10
  case begin = 0x11
  case commit = 0x12
  case rollBack = 0x13
  case discard = 0x2F
  case pull = 0x3F
  case telemetry = 0x54
  case route = 0x66
  case logOn = 0x6A
  case logOff = 0x6B
}
