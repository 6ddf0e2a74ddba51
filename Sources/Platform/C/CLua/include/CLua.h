#ifndef LOUPE_CLUA_H
#define LOUPE_CLUA_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

// A wrapper around Lua 5.1 for the kv family's scripts. It catches every Lua error.
//
// Lua raises errors with `longjmp`, which must not cross a Swift stack frame. Swift therefore never
// calls Lua directly: it calls these functions, and values pass in both directions as bytes. When a
// script calls a host function, `ScriptHost.call` returns before any error is raised.
//
//     Swift ─► script_run ─► protected call ─► Lua ─► host_function ─► ScriptHost.call (Swift)
//                                               │◄──── values or an error ◄───┘
//
// A value is encoded as a one-byte tag and a payload. Numbers are in native byte order.
//
//     n            nil
//     t, f         true, false
//     d            a number: 8 bytes
//     s            a string: its size (8 bytes), then its bytes
//     z            a NULL light userdata, which represents JSON's null
//     [            a table whose keys are exactly 1 to N: N (8 bytes), then the values
//     {            any other table: the number of pairs (8 bytes), the greatest key if all keys are
//                  positive integers or else 0 (an 8-byte double), then each key and its value
//     o            any other value: its Lua type (1 byte), then a registry reference or 0 (4 bytes)
//     !            a table that exceeds the nesting limit

/// A growable byte buffer.
typedef struct {
  uint8_t *bytes;
  size_t count;
  size_t capacity;
  /// Whether an allocation failed, so that some bytes are missing.
  bool isTruncated;
} ScriptBytes;

/// Reserves capacity for `count` more bytes. Returns false if there is not enough memory.
bool script_reserve(ScriptBytes *bytes, size_t count);

/// The functions that the host provides to scripts.
enum {
  ScriptFunctionCall,
  ScriptFunctionProtectedCall,
  ScriptFunctionErrorReply,
  ScriptFunctionStatusReply,
  ScriptFunctionSHA1,
  ScriptFunctionLog,
  ScriptFunctionSetProtocol,
  ScriptFunctionSetReplication,
  ScriptFunctionCheckAccess,
  ScriptFunctionRegister,
  ScriptFunctionJSONEncode,
  ScriptFunctionJSONDecode,
  ScriptFunctionJSONSparseArray,
  ScriptFunctionJSONEncodeDepth,
  ScriptFunctionJSONDecodeDepth,
  ScriptFunctionJSONPrecision,
  ScriptFunctionJSONKeepBuffer,
  ScriptFunctionJSONEncodeInvalid,
  ScriptFunctionJSONDecodeInvalid,
  ScriptFunctionPack,
  ScriptFunctionUnpack,
  ScriptFunctionUnpackOne,
  ScriptFunctionUnpackLimit,
  ScriptFunctionStructPack,
  ScriptFunctionStructUnpack,
  ScriptFunctionStructSize,
};

/// How a host function ended. `results` holds its return values, or the error to raise.
enum {
  ScriptResultValues,
  /// An error message, which is prefixed with the position in the script.
  ScriptResultErrorMessage,
  /// An error value, which is raised unchanged.
  ScriptResultErrorValue,
};

typedef struct {
  void *context;
  /// Runs a host function, whose arguments are in `arguments`.
  int32_t (*call)(void *context, int32_t function);
  /// Returns whether the script may continue and allocate `sizeBytes` more memory.
  bool (*checkLimits)(void *context, size_t sizeBytes);
} ScriptHost;

/// A Lua VM with the libraries that scripts may use.
typedef struct {
  ScriptHost host;
  /// The encoded arguments and results of a call in either direction.
  ScriptBytes arguments;
  ScriptBytes results;
  /// Bytes that Lua has allocated since they were last reported to `checkLimits`.
  size_t allocatedBytes;
  /// The size of the buffer being encoded when it was last reported to `checkLimits`.
  size_t checkedBytes;
  /// Whether the host has stopped the script. The script cannot catch this error.
  bool isStopped;
  /// Whether a library is being loaded. It may register functions and do little else.
  bool isLoading;
  /// The state of `math.random`.
  uint64_t random;
  /// How many times the instruction hook has run since the script started.
  int32_t pollCount;
  /// How many tables and functions the script has converted to text. Each gets the next ID.
  uint32_t objectCount;
  void *state;
} ScriptMachine;

/// Whether the program was built with Lua.
bool script_is_available(void);

/// - Returns: NULL if there is not enough memory, or if the program was built without Lua.
ScriptMachine *script_open(ScriptHost host);
void script_close(ScriptMachine *machine);

/// The kinds of source code: an EVAL script or a function library.
enum { ScriptKindEvaluated, ScriptKindLibrary };

/// Compiles source code.
/// - Returns: a reference to the compiled function, or 0 with the error message in `results`.
int32_t script_compile(ScriptMachine *machine, const void *text, size_t count, int32_t kind);

/// Releases a compiled or registered function.
void script_release(ScriptMachine *machine, int32_t reference);

/// How a function receives the two tables in `arguments`.
enum {
  /// As the globals KEYS and ARGV.
  ScriptInputGlobals,
  ScriptInputArguments,
  /// There is no input, because a library's top-level code is run.
  ScriptInputNone,
};

/// Runs a function and stores its first return value in `results`.
/// - Returns: false if it raised an error. `results` then holds the message, source name and line.
bool script_run(ScriptMachine *machine, int32_t reference, int32_t input, uint32_t seed);

#endif
