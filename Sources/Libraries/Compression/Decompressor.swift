import CCompression

/// Decompresses a stream of frames, chunk by chunk, up to a size limit.
final class Decompressor {
  private enum Context {
    case zlib(UnsafeMutablePointer<z_stream>)
    case zstd(OpaquePointer?)
    case lz4(OpaquePointer?)
  }

  private let codec: Codec
  private let context: Context
  private let sizeBytesMax: Int
  private var sizeBytes = 0
  private var isAtFrameEnd = false

  init(_ codec: Codec, sizeBytesMax: Int) {
    (self.codec, self.sizeBytesMax) = (codec, sizeBytesMax)
    var stream: OpaquePointer?
    switch codec {
    case .zstd:
      stream = ZSTD_createDCtx()
      context = .zstd(stream)
    case .lz4:
      LZ4F_createDecompressionContext(&stream, UInt32(LZ4F_VERSION))
      context = .lz4(stream)
    case .deflate, .zlib, .gzip:
      let zlib = z_stream.allocated()
      inflateInit2_(zlib, codec.windowBits, ZLIB_VERSION, Int32(MemoryLayout<z_stream>.size))
      stream = zlib.pointee.state
      context = .zlib(zlib)
    }
    precondition(stream != nil, "out of memory")
  }

  deinit {
    switch context {
    case .zlib(let stream):
      inflateEnd(stream)
      stream.deallocate()
    case .zstd(let stream): ZSTD_freeDCtx(stream)
    case .lz4(let stream): LZ4F_freeDecompressionContext(stream)
    }
  }

  /// Writes the next bytes to `output`, and removes the consumed bytes from `input`.
  /// - Returns: the number of bytes written; 0 if more input is needed.
  func decompress(_ input: inout UnsafeRawBufferPointer, into output: UnsafeMutableRawBufferPointer)
    throws(DecompressionError) -> Int
  {
    while true {
      // Like gunzip, accept the zeros that pad a file to a block size.
      if isAtFrameEnd, codec == .gzip { input = input.dropping(input.prefix { $0 == 0 }.count) }
      if isAtFrameEnd, input.isEmpty { return 0 }
      let available = input.count
      let count = try step(&input, output)
      sizeBytes += count
      guard sizeBytes <= sizeBytesMax else { throw .tooLarge(sizeBytesMax: sizeBytesMax) }
      if count > 0 || input.isEmpty { return count }
      guard input.count < available || isAtFrameEnd else { throw .corrupt }
    }
  }

  /// Checks that the input ended at the end of a frame.
  func finish() throws(DecompressionError) {
    guard isAtFrameEnd else { throw .truncated }
  }

  private func step(_ input: inout UnsafeRawBufferPointer, _ output: UnsafeMutableRawBufferPointer)
    throws(DecompressionError) -> Int
  {
    switch context {
    case .zlib(let stream):
      if isAtFrameEnd { inflateReset(stream) }
      let (status, count) = z_stream.step(stream, &input, output) { inflate($0, Z_NO_FLUSH) }
      guard status == Z_OK || status == Z_STREAM_END || status == Z_BUF_ERROR else {
        throw .corrupt
      }
      isAtFrameEnd = status == Z_STREAM_END
      return count
    case .zstd(let stream):
      var source = ZSTD_inBuffer(src: input.baseAddress, size: input.count, pos: 0)
      var target = ZSTD_outBuffer(dst: output.baseAddress, size: output.count, pos: 0)
      let hint = ZSTD_decompressStream(stream, &target, &source)
      guard ZSTD_isError(hint) == 0 else {
        throw ZSTD_getErrorCode(hint) == ZSTD_error_frameParameter_windowTooLarge
          ? .windowTooLarge : .corrupt
      }
      (input, isAtFrameEnd) = (input.dropping(source.pos), hint == 0)
      return target.pos
    case .lz4(let stream):
      var (consumed, count) = (input.count, output.count)
      let hint = LZ4F_decompress(
        stream, output.baseAddress, &count, input.baseAddress, &consumed, nil)
      guard LZ4F_isError(hint) == 0 else { throw .corrupt }
      (input, isAtFrameEnd) = (input.dropping(consumed), hint == 0)
      return count
    }
  }
}
