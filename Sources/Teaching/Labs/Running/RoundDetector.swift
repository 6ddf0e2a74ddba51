import Simulation

/// Recognizes elections and phases in the messages of a protocol that it does not know.
///
/// A *round* is one kind of message that a node sends to all peers at one instant.
struct RoundDetector {
  private struct Sender {
    var sending = (kind: UInt64(0), time: Tick(0), receivers: NodeSet())
    var round = (kind: UInt64(0), time: Tick(0), isCampaign: false, isPhase: false)
  }

  private var senders: [Sender]
  /// The kinds of round that do not end an election, such as RequestVote after PreVote.
  private let interimKinds: Set<UInt64>
  /// The kinds of round that responses have caused, and whose responses caused a further round.
  private(set) var chainedKinds: Set<UInt64> = []

  init(nodeCount: Int, interimKinds: Set<UInt64>) {
    (senders, self.interimKinds) = (Array(repeating: Sender(), count: nodeCount), interimKinds)
  }

  mutating func restart(_ node: Int) { senders[node] = Sender() }

  mutating func activity(of message: LabMessage, after input: Mailbox.Input, at now: Tick)
    -> ReactiveSchedule.Activity
  {
    var sender = senders[message.from]
    defer { senders[message.from] = sender }
    let isNewKind = message.kind != sender.sending.kind
    if isNewKind || now != sender.sending.time { sender.sending = (message.kind, now, NodeSet()) }
    if message.to != message.from { sender.sending.receivers.insert(message.to) }
    guard sender.sending.receivers.count == senders.count - 1 else {
      return isNewKind ? [.send, .response] : .send
    }
    let (last, isRecent) = (sender.round, now - sender.round.time < 130 * Ticks.millisecond)
    sender.round.time = now
    guard message.kind != last.kind else { return .send }
    sender.round = (message.kind, now, false, false)
    switch input {
    case .message where interimKinds.contains(message.kind): sender.round.isCampaign = true
    case .message:
      sender.round.isPhase = true
      if last.isPhase, isRecent { chainedKinds.insert(last.kind) }
    // Some leaders send their first heartbeat from a timer.
    case .timer where last.isCampaign && isRecent: sender.round.isPhase = true
    case .timer: sender.round.isCampaign = true
    case .start, .request: break
    }
    return sender.round.isPhase ? [.send, .newRound, .nextPhase] : [.send, .newRound]
  }
}
