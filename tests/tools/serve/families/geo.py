"""Places in one city and all over the earth, and searches among them."""

import random

OPTIONS = "?WITHDIST ?WITHCOORD ?WITHHASH ?ASC|DESC ?COUNT_3|COUNT_N_ANY"
TEMPLATES = f"""
GEOADD G ?NX|XX ?CH +XYP
GEOADD a {"X Y P " * 10}
GEOADD b {"LON LAT P " * 10}
GEOADD G EDGE|LON EDGE|LAT P
GEOPOS G +P
GEOHASH G +P
GEODIST G P P ?U
GEOSEARCH G FROMMEMBER_P|FROMLONLAT_X_Y BYRADIUS_R_U|BYBOX_R_R_U {OPTIONS}
GEOSEARCH b FROMLONLAT LON LAT BYRADIUS_R_km|BYBOX_R_R_mi {OPTIONS}
GEOSEARCH G ?FROMMEMBER_P ?FROMLONLAT_EDGE_LAT ?BYRADIUS_EDGE_U ?BYBOX_EDGE_R_U ?ANY ?STOREDIST ASC ASC
GEOSEARCHSTORE c G FROMLONLAT X Y BYRADIUS R U ?COUNT_3 ?WITHHASH
GEOSEARCHSTORE d G FROMMEMBER P BYBOX R R U STOREDIST
RADIUS G X Y R U ?STORE_c|STOREDIST_d ?DESC
GEORADIUSBYMEMBER G P R U {OPTIONS}
GEORADIUSBYMEMBER G P R U STORE c
GEORADIUSBYMEMBER_RO G P R U ?STORE_c
ZRANGE G|d 0 -1 WITHSCORES
ZADD odd S P
GEOPOS|GEOHASH odd +P
SET c V
"""


def degrees(middle: float, most: float, draw: random.Random) -> bytes:
    return b"%.6f" % (middle + draw.uniform(-most, most))


WORDS = {
    "RADIUS": [b"GEORADIUS", b"GEORADIUS", b"GEORADIUS_RO"],
    "G": [b"a", b"a", b"b", b"c"],
    "P": lambda draw: b"p%d" % draw.randrange(40),
    "X": lambda draw: degrees(127, 0.2, draw),
    "Y": lambda draw: degrees(37.5, 0.2, draw),
    "LON": lambda draw: degrees(0, 180, draw),
    "LAT": lambda draw: degrees(0, 85, draw),
    "EDGE": [b"180", b"-180", b"85.05112878", b"-85.05112878", b"0", b"-0", b"181.0000005", b"1e30", b"inf", b"x"],
    "R": lambda draw: b"%.3f" % 10 ** draw.uniform(0, 4.5),
    "U": [b"km", b"KM", b"km", b"m", b"mi", b"ft", b"yd"],
}
WITH: list[str] = []


def same(command: list[bytes], real: object, lab: object) -> bool:
    """A stored distance has 17 digits, and the C library's sine is not always the nearest double."""
    if command[:2] != [b"ZRANGE", b"d"] or not isinstance(real, list) or not isinstance(lab, list):
        return False
    return real[::2] == lab[::2] and all(
        abs(float(one) - float(other)) <= float(one) * 1e-15 for one, other in zip(real[1::2], lab[1::2])
    )
