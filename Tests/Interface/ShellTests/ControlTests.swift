import EngineAPI
import Rendering
import Testing

@testable import Shell

/// The requests of `loupe control`, without a socket.
@Suite struct ControlTests {
  private let harness = ShellHarness()
  private let server: ControlServer

  init() {
    let workbench = harness.workbench
    server = ControlServer(workbench) {
      Console(workbench: workbench, presentation: Presentation(), output: $0, errors: $1)
    }
  }

  private func response(to pieces: [UInt8]...) -> ControlResponse? {
    server.open(1)
    for piece in pieces { server.receive(piece, from: 1) }
    while server.runPendingCommands() {}
    defer { server.close(1) }
    return server.takeResponses().first.flatMap { ControlResponse(bytes: $0.bytes) }
  }

  @Test func `a request can arrive in pieces, and leaves the current family unchanged`() {
    let bytes = ControlRequest(commands: ["other", "set a 1", "get a"]).bytes
    #expect(response(to: Array(bytes.dropLast())) == nil)
    let whole = response(to: Array(bytes[..<5]), Array(bytes[5...]))
    #expect(whole?.status == .ok && whole?.output == Array("OK\n1\n".utf8))
    #expect(harness.reply("get a") != "1" && harness.reply("other get a") == "1")
  }

  @Test func `malformed requests are rejected`() {
    let lines = [
      "", "GET / HTTP/1.1", "[]", "{}", #"{"commands":"get a"}"#, #"{"commands":[1]}"#,
      #"{"commands":[],"family":"none"}"#, #"{"commands":[],"format":"none"}"#,
    ]
    for line in lines { #expect(response(to: Array((line + "\n").utf8))?.status == .usage) }
    #expect(response(to: [0xFF, 0, 0x0A])?.status == .usage)
    for text in ["", "0 1 0\n", "0 -1 2\nx", "9 0 0\n", "0 0\n"] {
      #expect(ControlResponse(bytes: Array(text.utf8)) == nil)
    }
  }
}
