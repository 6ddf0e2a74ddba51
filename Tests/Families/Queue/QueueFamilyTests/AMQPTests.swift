import QueueFamily
import Server
import ServerKit
import Testing

struct AMQPTests {
  /// Builds a frame, by default a method frame.
  private func frame(_ channel: UInt8, _ payload: [UInt8], type: UInt8 = 1) -> [UInt8] {
    [type, 0, channel, 0, 0, UInt8(payload.count >> 8), UInt8(payload.count & 0xFF)] + payload
      + [0xCE]
  }

  private func text(_ text: String) -> [UInt8] { [UInt8(text.utf8.count)] + Array(text.utf8) }

  /// Describes each frame: a method by its class and method IDs (`50.11` for `queue.declare-ok`),
  /// and a message by its body.
  private func names(_ bytes: [UInt8]) -> [String] {
    var names: [String] = []
    var index = 0
    while index + 7 < bytes.count {
      let size = bytes[index + 3..<index + 7].reduce(0) { $0 << 8 | Int($1) }
      let payload = bytes[index + 7..<index + 7 + size]
      switch bytes[index] {
      case 1: names.append("\(payload[payload.startIndex + 1]).\(payload[payload.startIndex + 3])")
      case 3: names.append(String(decoding: payload, as: UTF8.self))
      default: break
      }
      index += size + 8
    }
    return names
  }

  /// Returns a harness whose client has logged in and opened channel 1.
  private func harness() -> Harness {
    let harness = Harness([queueFamily])
    harness.open(1, "queue")
    #expect(names(harness.send(Array("AMQP".utf8) + [0, 0, 9, 1], from: 1)) == ["10.10"])
    let login =
      [0, 10, 0, 11, 0, 0, 0, 0] + text("PLAIN")
      + [0, 0, 0, 12] + Array("\0guest\0guest".utf8) + text("en_US")
    #expect(names(harness.send(frame(0, login), from: 1)) == ["10.30"])
    let rest =
      frame(0, [0, 10, 0, 31, 0, 0, 0, 0, 0, 0, 0, 0])
      + frame(0, [0, 10, 0, 40] + text("/") + [0, 0])
      + frame(1, [0, 20, 0, 10, 0])
    #expect(names(harness.send(rest, from: 1)) == ["10.41", "20.11"])
    return harness
  }

  private func declare(_ name: String) -> [UInt8] {
    frame(1, [0, 50, 0, 10, 0, 0] + text(name) + [0, 0, 0, 0, 0])
  }

  private func publish(_ body: String, to key: String) -> [UInt8] {
    frame(1, [0, 60, 0, 40, 0, 0] + text("") + text(key) + [0])
      + frame(1, [0, 60, 0, 0, 0, 0, 0, 0, 0, 0, 0, UInt8(body.utf8.count), 0, 0], type: 2)
      + frame(1, Array(body.utf8), type: 3)
  }

  @Test func deliversPublishedMessages() {
    let harness = harness()
    #expect(names(harness.send(declare("jobs"), from: 1)) == ["50.11"])
    let consume = frame(1, [0, 60, 0, 20, 0, 0] + text("jobs") + text("me") + [2, 0, 0, 0, 0])
    #expect(names(harness.send(consume, from: 1)) == ["60.21"])
    #expect(names(harness.send(publish("hi", to: "jobs"), from: 1)) == ["60.60", "hi"])
  }

  @Test func deliversNamesAndPropertiesByteForByte() {
    let harness = harness()
    let name = text("durable")
    let declared = harness.send(frame(1, [0, 50, 0, 10, 0, 0] + name + [2, 0, 0, 0, 0]), from: 1)
    #expect(declared == frame(1, [0, 50, 0, 11] + name + [0, 0, 0, 0, 0, 0, 0, 0]))
    let sizes: KeyValuePairs<Unicode.Scalar, Int> = [
      "b": 1, "B": 1, "s": 2, "u": 2, "I": 4, "i": 4, "l": 8, "L": 8, "T": 8, "f": 4, "d": 8,
      "D": 5,
      "V": 0,
    ]
    var fields: [UInt8] = []
    for (letter, size) in sizes {
      fields += [1, 0xFF, UInt8(ascii: letter)] + [UInt8](repeating: 0xF0, count: size)
    }
    for letter in "Sx".utf8 { fields += [0, letter, 0, 0, 0, 2, 0xFF, 0] }
    fields += [
      0, UInt8(ascii: "A"), 0, 0, 0, 7, UInt8(ascii: "F"), 0, 0, 0, 2, 0, UInt8(ascii: "V"),
    ]
    // Headers, a binary correlation ID and the largest timestamp.
    var header: [UInt8] = [0, 60, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0x24, 0x40, 0, 0, 0]
    header += [UInt8(fields.count)] + fields + [2, 0xFE, 0] + [UInt8](repeating: 0xFF, count: 8)
    let content = frame(1, header, type: 2)
    _ = harness.send(frame(1, [0, 60, 0, 40, 0, 0, 0] + name + [0]) + content, from: 1)
    let fetched = harness.send(frame(1, [0, 60, 0, 70, 0, 0] + name + [1]), from: 1)
    #expect(Array(fetched.suffix(content.count)) == content)
    let route: [UInt8] = [0, 2, 0xFF, 0x80]
    let returned = harness.send(frame(1, [0, 60, 0, 40, 0, 0] + route + [1]) + content, from: 1)
    #expect(returned == frame(1, [0, 60, 0, 50, 1, 56] + text("NO_ROUTE") + route) + content)
  }

  @Test func rejectsAQueueNameThatIsNotUTF8() {
    let declare = frame(1, [0, 50, 0, 10, 0, 0, 1, 0xFF, 0, 0, 0, 0, 0])
    #expect(
      Array(harness().send(declare, from: 1).dropFirst(7).prefix(6)) == [0, 10, 0, 50, 1, 245])
  }

  @Test func repliesToUpdateSecret() {
    #expect(names(harness().send(frame(0, [0, 10, 0, 70, 0, 0, 0, 0, 0]), from: 1)) == ["10.71"])
  }

  @Test func closesTheChannelAfterAChannelError() {
    let harness = harness()
    let look = frame(1, [0, 50, 0, 10, 0, 0] + text("nope") + [1, 0, 0, 0, 0])
    #expect(names(harness.send(look, from: 1)) == ["20.40"])
    // The channel ignores further methods until the client sends `close-ok`.
    #expect(names(harness.send(declare("jobs"), from: 1)) == [])
    let again = frame(1, [0, 20, 0, 41]) + frame(1, [0, 20, 0, 10, 0])
    #expect(names(harness.send(again + declare("jobs"), from: 1)) == ["20.11", "50.11"])
    #expect(harness.closedClients.isEmpty)
  }

  @Test func disconnectsOnInvalidFrames() {
    for bytes in [[1, 0, 0, 255, 0, 0, 0], [9, 0, 0, 0, 0, 0, 0, 0]] as [[UInt8]] {
      let harness = harness()
      #expect(names(harness.send(bytes, from: 1)) == ["10.50"])
      #expect(harness.closedClients == [1])
    }
  }
}
