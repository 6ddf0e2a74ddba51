import EngineAPI

/// The FUNCTION DUMP payload: opcode 0xF5 and the source of each library, then the standard Redis
/// DUMP footer.
enum FunctionDump {
  private static let functionOpcode: UInt8 = 0xF5

  static func payload(of libraries: [FunctionLibrary]) -> [UInt8] {
    var output: [UInt8] = []
    for library in libraries {
      output.append(functionOpcode)
      withWord(library.text) { DumpWriter.append(string: $0, to: &output) }
    }
    DumpWriter.appendFooter(&output)
    return output
  }

  static func libraries(in payload: Word) throws(EngineError) -> [FunctionLibrary] {
    guard let body = DumpReader.body(of: payload) else {
      throw .reply("ERR DUMP payload version or checksum are wrong")
    }
    var reader = DumpReader(body)
    var libraries: [FunctionLibrary] = []
    while !reader.isAtEnd {
      guard reader.byte() == functionOpcode, let text = reader.string() else {
        throw .reply("ERR given type is not a function")
      }
      let library = try FunctionLibrary(text)
      guard !libraries.contains(where: { $0.name == library.name }) else {
        throw .reply("ERR Library '\(library.name)' already exists", .conflict)
      }
      libraries.append(library)
    }
    return libraries
  }
}
