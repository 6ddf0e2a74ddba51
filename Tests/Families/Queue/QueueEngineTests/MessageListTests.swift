import EngineAPI
import TestKit
import Testing

@testable import QueueEngine

@Suite struct MessageListTests {
  private enum Operation: CustomStringConvertible {
    case append(Int), take, putBack, remove(Int)

    var description: String {
      switch self {
      case .append(let count): "append \(count)"
      case .take: "take"
      case .putBack: "put back"
      case .remove(let offset): "remove \(offset)"
      }
    }
  }

  private static let limits = MessageList.Limits(countMax: 6, sizeBytesMax: 1000, pageCountMax: 3)

  private static func entry(_ sequence: UInt64) -> QueuedMessage {
    let message = Message(
      exchange: "", routingKey: "q", properties: MessageProperties(),
      body: Array("m\(sequence)".utf8))
    return QueuedMessage(message: message, sequence: sequence, expiry: QueuedMessage.never)
  }

  @Test func `a list paged to disk behaves like one in memory`() {
    forAll(
      seeds: 400,
      generate: { random in
        (0..<60).map { _ in
          switch random.below(8) {
          case 0...3: .append(1 + random.below(4))
          case 4, 5: .take
          case 6: .putBack
          default: .remove(random.below(30))
          }
        }
      }, holds: Self.mismatch)
  }

  private static func mismatch(_ operations: [Operation]) throws -> String? {
    let store = PageStore(MemoryDisk())
    var list = MessageList()
    var model: [UInt64] = []
    var taken: [QueuedMessage] = []
    var last: UInt64 = 0
    for operation in operations {
      switch operation {
      case .append(let count):
        for _ in 0..<count {
          last += 1
          model.append(last)
          list.append(entry(last))
          if list.needsPaging(limits) { try list.writePages(limits, to: store) }
        }
      case .take:
        let found = try list.popFirst(store)
        if found?.sequence != model.first { return "took \(found?.sequence ?? 0)" }
        if let found { taken.append(found) }
        if !model.isEmpty { model.removeFirst() }
      case .putBack:
        guard let entry = taken.popLast() else { continue }
        list.reinsert(entry)
        model.append(entry.sequence)
        model.sort()
      case .remove(let offset):
        let sequence = offset < model.count ? model.remove(at: offset) : last + 1
        let found = try list.remove(sequence, store)
        if (found != nil) != (sequence <= last) { return "removing \(sequence)" }
      }
      if list.count != model.count { return "\(list.count) messages, not \(model.count)" }
    }
    let left = try list.prefix(.max, store).map(\.sequence)
    return left == model ? nil : "left: \(left), not \(model)"
  }
}
