import EngineAPI

/// A node of a saga that books a trip step by step. Each step has a compensating action, and no
/// lock is held between steps.
///
///     n1 ── book ──► flight ✓ ── book ──► hotel ✓ ── book ──► car ✗
///        ── cancel ──► hotel ── cancel ──► flight
///
/// **Source:** H. Garcia-Molina, K. Salem, "Sagas", 1987.
struct SagaNode: NodeLogic {
  enum Message: Equatable, Sendable {
    case book(Int)
    case booked(Int, Bool)
    case cancel(Int)
    case cancelled(Int)
  }

  enum Record: Equatable, Sendable {
    case booked(Int)
    case cancelled(Int)
  }

  typealias Changes = Effects<Message, Record>

  let id: Int
  let serviceCount: Int
  /// Whether this service is sold out, so that its booking fails.
  let isSoldOut: Bool
  private(set) var isBooked = false

  mutating func start(from records: [Record], _ effects: inout Changes) {
    for record in records {
      if case .booked = record { isBooked = true } else { isBooked = false }
    }
  }

  mutating func handle(_ request: ClientRequest, _ effects: inout Changes) {
    effects.send(.book(request.number), to: 1)
  }

  mutating func wake(_ timer: Int, _ effects: inout Changes) {}

  mutating func receive(_ message: Message, from sender: Int, _ effects: inout Changes) {
    switch message {
    case .book(let journey):
      if !isSoldOut {
        isBooked = true
        effects.write(.booked(journey))
      }
      effects.send(.booked(journey, !isSoldOut), to: sender)
    case .booked(let journey, true) where sender == serviceCount:
      effects.reply(.done, to: journey)
    case .booked(let journey, true): effects.send(.book(journey), to: sender + 1)
    case .cancel(let journey):
      isBooked = false
      effects.write(.cancelled(journey))
      effects.send(.cancelled(journey), to: sender)
    case .booked(let journey, false), .cancelled(let journey):
      if sender > 1 {
        effects.send(.cancel(journey), to: sender - 1)
      } else {
        effects.reply(.refused("the saga was compensated"), to: journey)
      }
    }
  }

  static func summary(for message: Message) -> String {
    switch message {
    case .book: "book"
    case .booked(_, let isDone): isDone ? "booked" : "sold out"
    case .cancel: "cancel booking"
    case .cancelled: "canceled"
    }
  }
}
