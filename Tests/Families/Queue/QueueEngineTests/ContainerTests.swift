import EngineAPI
import Testing

@testable import QueueEngine

/// Compares the broker's containers with arrays.
@Suite struct ContainerTests {
  @Test func `a deque inserts and removes at any index`() {
    var random = SeededRandom(seed: 1)
    var (deque, model) = (Deque<Int>(), [Int]())
    for step in 0..<400 {
      let index = random.below(model.count + 1)
      if index == model.count || random.below(5) < 3 {
        deque.insert(step, at: index)
        model.insert(step, at: index)
      } else {
        let (removed, expected) = (deque.remove(at: index), model.remove(at: index))
        #expect(removed == expected)
      }
      #expect(deque.elements == model)
    }
  }

  @Test func `subscribers keep their order, and the ring orders them by priority`() {
    let host = VirtualHost(name: "/")
    let connection = Connection(name: "c", user: User(name: "", passwordHash: []), host: host)
    let channel = Channel(session: "c", number: 1, connection: connection)
    let settings = QueueSettings(arguments: [], policy: PolicyValues(), kind: .classic)
    let queue = Queue(QueueSpec(name: "q"), number: 1, host: host, settings: settings, now: 0)
    let consumers = (0..<9).map { number in
      Consumer(
        tag: "\(number)", channel: channel, queue: queue, isAutoAck: false, isExclusive: false,
        prefetchCount: 0, arguments: [TableField("x-priority", .number(Int64(number % 3)))],
        isBrief: false)
    }
    var random = SeededRandom(seed: 2)
    var model: [Consumer] = []
    for _ in 0..<400 {
      let consumer = consumers[random.below(consumers.count)]
      if random.below(2) == 0 {
        queue.subscribers.append(consumer)
        queue.consumers.append(consumer)
        if !model.contains(where: { $0 === consumer }) { model.append(consumer) }
      } else {
        queue.subscribers.remove(consumer)
        queue.consumers.remove(consumer)
        model.removeAll { $0 === consumer }
      }
      #expect(queue.subscribers.map(\.tag) == model.map(\.tag))
      #expect(queue.subscribers.first?.tag == model.first?.tag)
      let byPriority = model.sorted { $0.priority > $1.priority }
      #expect(queue.consumers.all.map(\.tag) == byPriority.map(\.tag))
    }
  }
}
