/// A consistency level: how many replicas must respond.
package enum Consistency: String, CaseIterable, Sendable {
  case any = "ANY"
  case one = "ONE"
  case two = "TWO"
  case three = "THREE"
  case quorum = "QUORUM"
  case all = "ALL"
  case localQuorum = "LOCAL_QUORUM"
  case eachQuorum = "EACH_QUORUM"
  case serial = "SERIAL"
  case localSerial = "LOCAL_SERIAL"
  case localOne = "LOCAL_ONE"

  /// The level's code in the native protocol.
  package var code: UInt16 { UInt16(Self.allCases.firstIndex(of: self) ?? 0) }

  package var isSerial: Bool { self == .serial || self == .localSerial }
}
