import CCompression

/// Compresses a stream into one frame, chunk by chunk.
///
/// The libraries fail to compress only if they cannot allocate memory. That ends the process, like
/// any other failed allocation.
public final class Compressor {
  private enum Context {
    case zlib(UnsafeMutablePointer<z_stream>)
    case zstd(OpaquePointer?)
    /// Every chunk becomes a frame of its own.
    case lz4
  }

  /// Favors speed, and is the default of both Zstandard and Elasticsearch's HTTP layer.
  private static let level: Int32 = 3

  private let context: Context

  public init(_ codec: Codec) {
    switch codec {
    case .lz4: context = .lz4
    case .zstd:
      let stream = ZSTD_createCCtx()
      precondition(stream != nil, "out of memory")
      ZSTD_CCtx_setParameter(stream, ZSTD_c_compressionLevel, Self.level)
      ZSTD_CCtx_setParameter(stream, ZSTD_c_checksumFlag, 1)
      context = .zstd(stream)
    case .deflate, .zlib, .gzip:
      let stream = z_stream.allocated()
      let status = deflateInit2_(
        stream, Self.level, Z_DEFLATED, codec.windowBits, 8, Z_DEFAULT_STRATEGY, ZLIB_VERSION,
        Int32(MemoryLayout<z_stream>.size))
      precondition(status == Z_OK, "out of memory")
      context = .zlib(stream)
    }
  }

  deinit {
    switch context {
    case .zlib(let stream):
      deflateEnd(stream)
      stream.deallocate()
    case .zstd(let stream): ZSTD_freeCCtx(stream)
    case .lz4: break
    }
  }

  /// Compresses the next chunk.
  /// - Parameter isLast: ends the frame. No chunk may follow.
  /// - Returns: the output that is ready, which may be empty unless the chunk is the last.
  public func compress(_ bytes: UnsafeRawBufferPointer, isLast: Bool) -> [UInt8] {
    switch context {
    case .lz4: return Self.lz4Frame(of: bytes)
    case .zlib(let stream):
      var input = bytes
      return Self.collect { chunk in
        let flush = isLast && input.count <= UInt32.max ? Z_FINISH : Z_NO_FLUSH
        let (status, count) = z_stream.step(stream, &input, chunk) { deflate($0, flush) }
        return (count, isLast ? status == Z_STREAM_END : input.isEmpty)
      }
    case .zstd(let stream):
      var input = ZSTD_inBuffer(src: bytes.baseAddress, size: bytes.count, pos: 0)
      return Self.collect { chunk in
        var output = ZSTD_outBuffer(dst: chunk.baseAddress, size: chunk.count, pos: 0)
        let mode = isLast ? ZSTD_e_end : ZSTD_e_continue
        let pending = ZSTD_compressStream2(stream, &output, &input, mode)
        precondition(ZSTD_isError(pending) == 0, "out of memory")
        return (output.pos, isLast ? pending == 0 : input.pos == input.size)
      }
    }
  }

  private static func collect(
    _ fill: (UnsafeMutableRawBufferPointer) -> (count: Int, isDone: Bool)
  ) -> [UInt8] {
    withUnsafeTemporaryAllocation(byteCount: Codec.chunkSizeBytes, alignment: 1) { chunk in
      var output: [UInt8] = []
      while true {
        let (count, isDone) = fill(chunk)
        output.append(contentsOf: UnsafeRawBufferPointer(rebasing: chunk[..<count]))
        if isDone { return output }
      }
    }
  }

  /// Blocks are independent and of 64 KiB, because Kafka's Java client reads no linked blocks.
  private static func lz4Frame(of bytes: UnsafeRawBufferPointer) -> [UInt8] {
    var preferences = LZ4F_preferences_t()
    preferences.frameInfo.blockMode = LZ4F_blockIndependent
    let capacity = LZ4F_compressFrameBound(bytes.count, &preferences)
    return [UInt8](unsafeUninitializedCapacity: capacity) { output, count in
      let size = LZ4F_compressFrame(
        output.baseAddress, capacity, bytes.baseAddress, bytes.count, &preferences)
      precondition(LZ4F_isError(size) == 0, "out of memory")
      count = size
    }
  }
}
