import DataFormats
import EngineAPI

/// Reads `compression = {…}`. The option is stored and displayed, but tables are not compressed.
///
/// **Source:** Cassandra 4.0, `CompressionParams`.
struct CompressionReader {
  private var options: [Property.Entry]

  private static let package = "org.apache.cassandra.io.compress."

  /// The compressor-specific options, by compressor name.
  private static let compressors: [String: [String]] = [
    "DeflateCompressor": [], "NoopCompressor": [], "SnappyCompressor": [],
    "LZ4Compressor": ["lz4_compressor_type", "lz4_high_compressor_level"],
    "ZstdCompressor": ["compression_level"],
  ]

  init(_ options: [Property.Entry]) { self.options = options }

  mutating func take(_ name: String) -> String? {
    guard let index = options.firstIndex(where: { $0.key == name }) else { return nil }
    return options.remove(at: index).value
  }

  mutating func read() throws(EngineError) -> [Property.Entry] {
    let isEmpty = options.isEmpty
    let isEnabled = take("enabled").map { $0.lowercased() == "true" } ?? true
    let given = try className()
    if !isEmpty, isEnabled, given == nil {
      throw .configuration("Missing sub-option 'class' for the 'compression' option.")
    }
    guard isEnabled || options.isEmpty && given == nil else {
      throw .configuration(
        "If the 'enabled' option is set to false no other options must be specified")
    }
    guard let given, !given.isEmpty else { return [.init(key: "enabled", value: "false")] }
    let chunk = try chunkLength()
    let ratio = try minCompressRatio()
    let name = given.contains(".") ? given : Self.package + given
    guard name.hasPrefix(Self.package),
      let own = Self.compressors[String(name.dropFirst(Self.package.count))]
    else { throw .configuration("Could not create Compression for type \(name)") }
    for option in options where !own.contains(option.key) {
      throw .configuration("Unknown compression options \(option.key)")
    }
    for option in options { try Self.check(option) }
    options.append(.init(key: "class", value: name))
    options.append(.init(key: "chunk_length_in_kb", value: "\(chunk)"))
    if let ratio { options.append(.init(key: "min_compress_ratio", value: ratio)) }
    return options
  }

  /// Checks the value of an option that belongs to one compressor.
  private static func check(_ option: Property.Entry) throws(EngineError) {
    let (name, text) = (option.key, option.value)
    switch name {
    case "lz4_compressor_type" where text != "high" && text != "fast":
      throw .configuration(
        "Invalid compressor type '\(text)' specified for LZ4 parameter '\(name)'. Valid options"
          + " are [high, fast].")
    case "lz4_high_compressor_level" where !(1...17).contains(Int(text) ?? 0):
      throw .configuration(
        "Invalid value [\(text)] for parameter '\(name)'. Value must be between 1 and 17.")
    case "compression_level" where !(-131_072...22).contains(Int(text) ?? .max):
      throw .configuration(
        "ZstdCompressor.create() threw an error: java.lang.IllegalArgumentException"
          + " \(name)=\(text) is invalid")
    default: break
    }
  }

  /// The compressor class, from `class` or the pre-3.0 option `sstable_compression`.
  private mutating func className() throws(EngineError) -> String? {
    let old = take("sstable_compression")
    guard let name = take("class") else { return old }
    guard old == nil else {
      throw .configuration(
        "The 'sstable_compression' option must not be used if the compression algorithm is already"
          + " specified by the 'class' option")
    }
    guard !name.isEmpty else {
      throw .configuration(
        "The 'class' option must not be empty. To disable compression use 'enabled' : false")
    }
    return name
  }

  private mutating func chunkLength() throws(EngineError) -> Int32 {
    let old = take("chunk_length_kb")
    let given = take("chunk_length_in_kb")
    guard old == nil || given == nil else {
      throw .configuration(
        "The 'chunk_length_kb' option must not be used if the chunk length is already specified by"
          + " the 'chunk_length_in_kb' option")
    }
    guard let text = given ?? old else { return 16 }
    guard let length = Int32(text) else {
      throw .configuration("Invalid value for chunk_length_in_kb")
    }
    guard length <= .max / 1024 else {
      throw .configuration("Value of chunk_length_in_kb is too large (\(length))")
    }
    guard length > 0 else { throw .configuration("Invalid negative or null chunk_length_in_kb") }
    guard length & (length - 1) == 0 else {
      throw .configuration("chunk_length_in_kb must be a power of 2")
    }
    return length
  }

  private mutating func minCompressRatio() throws(EngineError) -> String? {
    guard let text = take("min_compress_ratio") else { return nil }
    guard let ratio = Double(text) else {
      throw .configuration("Invalid value for min_compress_ratio")
    }
    guard ratio >= 0 else { throw .configuration("Invalid negative min_compress_ratio") }
    guard ratio == 0 || ratio >= 1 else {
      throw .configuration(
        "min_compress_ratio can either be 0 or greater than or equal to 1")
    }
    return ratio == 0 ? nil : JavaNumber.text(ratio)
  }
}
