import EngineAPI
import KeyValueFamily
import ServerKit
import Testing

@testable import RemoteClient

/// Redirections and dumps of `\connect`.
struct RESPClientTests {
  private let prompt = ConnectedPrompt([keyValueFamily])

  @Test func `redirections of a Redis Cluster are followed`() {
    var asked: [String] = []
    func node(_ port: Int, _ replies: [String: String]) {
      prompt.network.mockPorts[port] = { bytes in
        guard let word = bytes.text.split(separator: "\r\n").last else { return [] }
        asked.append("\(port) \(word)")
        return Array("\(replies[String(word)] ?? "-ERR no")\r\n".utf8)
      }
    }
    node(1, ["moved": "-MOVED 7 :2", "moving": "-ASK 8 h:2", "own": ":1", "loop": "-MOVED 9 :1"])
    node(2, ["moved": ":2", "moving": ":3", "ASKING": "+OK", "own": "-MOVED 1 :1"])
    _ = prompt.reply("\\connect redis://h:1")
    #expect(prompt.reply("GET moving") == "3" && prompt.reply("(prompt)") == "kv=h:1>")
    #expect(asked.suffix(2) == ["2 ASKING", "2 moving"])
    #expect(prompt.reply("GET moved") == "2" && prompt.reply("(prompt)") == "kv=h:1@2>")
    #expect(prompt.reply("GET own") == "1")
    #expect(prompt.reply("GET loop").hasSuffix("too many cluster redirects"))
  }

  @Test func `a dump of a Redis server includes its functions`() {
    let code = ##""#!lua name=l\nredis.register_function('f', function() return 7 end)""##
    for line in [
      "\\connect redis://localhost", "FUNCTION LOAD \(code)", "\\dump all.kv", "\\connect here",
      "\\run all.kv",
    ] { #expect(!prompt.reply(line).contains("ERR")) }
    #expect(prompt.reply("FCALL f 0") == "7")
  }
}
