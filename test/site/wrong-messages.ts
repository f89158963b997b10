// Frames of wrong encoders, written by hand.

const int32 = (value: number): string => value.toString(16).padStart(8, "0");

/** Returns hex without spaces, after its size. */
export function withSize(spaced: string): string {
  const hex = spaced.replaceAll(" ", "");
  return int32(hex.length / 2) + hex;
}

/** A Produce response of v8. By default, its partitions lack ErrorMessage. */
export function writeProduceResponse(partitionCount: number, errorMessage = ""): string {
  const partitions = Array.from(
    { length: partitionCount },
    (_, index) => `${int32(index)} 0000 0000000000000029 ffffffffffffffff 0000000000000003 00000000 ${errorMessage}`,
  );
  return withSize(`00000005 00000001 00066f7264657273 ${int32(partitionCount)} ${partitions.join("")} 00000000`);
}

/** The SASL/PLAIN message of `alice`, with the password `hunter2-secret`. It has 21 bytes. */
export const PLAIN_LOGIN = "00616c6963650068756e746572322d736563726574";
